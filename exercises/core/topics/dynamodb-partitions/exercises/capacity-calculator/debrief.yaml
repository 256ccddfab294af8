decisions:
  - title: Round up each item's size before multiplying by the rate
    explanation: >-
      DynamoDB charges each of these requests in whole blocks, so a 100-byte write costs as much as a 1 KB write. At
      1,000 such writes per second, you need 1,000 WCUs, whereas dividing the total bytes by 1 KB suggests about 98.
      Half units from eventually consistent reads are real, however, so they're rounded only in the provisioned total.
  - title: Price each GSI separately, by the size of its entries
    explanation: >-
      A GSI has its own write capacity, and stores only keys and projected attributes, so the item's size is the wrong
      basis. Changing an index key costs two writes, a delete and an insert. If you leave those writes out of the plan,
      the index runs out of capacity and throttles writes to the table.
  - title: Compare the hot key with the limit of one partition
    explanation: >-
      A single item lives in one partition, which serves at most 3,000 RCUs and 1,000 WCUs per second. Comparing the hot
      key's load with the table's capacity would suggest that provisioning more helps. Beyond that limit, you need a
      cache for the reads, or write sharding to spread the writes over several keys.
followUps:
  - on-demand-or-provisioned
  - throttled-below-capacity
  - dynamodb-consistency/gsi-or-lsi
