/** The figures of the course's facts about AWS as a module, because the engine reads no files. */
import { parse } from 'yaml';

export const AWS_FACTS = { source: 'exercises/core/facts/aws.yaml', module: 'src/engine/building-blocks/aws-facts.ts' };

interface Fact {
  readonly values?: object;
  readonly listed?: string;
}

export function awsFactsModule(yaml: string): string {
  const { facts } = parse(yaml) as { facts: Record<string, Fact> };
  const constants = Object.entries(facts).flatMap(([id, { values, listed }]) => {
    const name = id.toUpperCase().replaceAll('-', '_');
    return values ? `export const ${name} = ${JSON.stringify({ ...values, listed })};\n` : [];
  });
  return `// \`npm run generate\` writes this file from ${AWS_FACTS.source}, which has the sources.\n${constants.join('')}`;
}
