/** Where to read about the rules of a replicated store. */
const kleppmann = (section: string) => ({ source: 'Kleppmann 2017', section });
const dynamo = (section: string) => ({ source: 'DeCandia et al. 2007', section: `section ${section}` });

export const CAP = { source: 'Gilbert and Lynch 2002', section: 'section 3.1' };
export const PACELC = { source: 'Abadi 2012', section: 'abstract' };
export const FAILOVER = kleppmann('chapter 5, “Handling node outages”');
export const LEADERS = kleppmann('chapter 5, “Multi-Leader Replication”');
export const REPLICATION = kleppmann('chapter 5, “Synchronous Versus Asynchronous Replication”');
export const CLOCKS = kleppmann('chapter 8, “Relying on Synchronized Clocks”');
export const QUORUMS = kleppmann('chapter 9, “Linearizability and quorums”');
export const DYNAMO = dynamo('5');
export const VERSIONS = dynamo('4.4');
export const DYNAMO_HINTS = dynamo('4.6');
export const ANTI_ENTROPY = dynamo('4.7');
export const DYNAMODB = { source: 'Elhemali et al. 2022', section: 'section 3' };
export const WITNESS = { source: 'Vogels 2021', section: 'Diving Deep on S3 Consistency' };
export const GLOBAL_TABLES = {
  source: 'Amazon DynamoDB developer guide',
  section: '“How DynamoDB global tables work”',
};
