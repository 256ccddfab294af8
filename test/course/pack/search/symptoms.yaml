# Problems from public questions and bug reports, retold as somebody would type them into the search, each with the topic
# that explains it. The wording and the topics are model-labelled. The topics' symptoms and the synonyms were improved
# with these in view, so symptoms-unseen.yaml is the fairer measure.
- query: run a periodic task only once in a cluster of identical servers
  topic: leases-and-fencing
  source: https://softwareengineering.stackexchange.com/questions/76396
- query: client hangs forever trying to get the lock after its holder was killed
  topic: leases-and-fencing
  source: https://github.com/hazelcast/hazelcast/issues/2410
- query: second process acquires the lock while the first is still working
  topic: leases-and-fencing
  source: https://github.com/spring-projects/spring-integration/issues/3724
- query: zookeeper session timed out but my client believes it still has the lock
  topic: leases-and-fencing
  source: https://github.com/twitter-archive/commons/issues/5
- query: reads throttled but cloudwatch shows consumed capacity far below provisioned
  topic: dynamodb-partitions
  source: https://aws.amazon.com/premiumsupport/knowledge-center/throttled-ddb/
- query: consul says no cluster leader although no server crashed
  topic: raft
  source: https://github.com/hashicorp/consul/issues/738
- query: not leader error after adding more nodes
  topic: raft
  source: https://github.com/canonical/lxd/issues/5896
- query: nodes get marked unreachable and down themselves
  topic: failure-detection
  source: https://github.com/akkadotnet/akka.net/issues/2903
- query: client doesn't notice that the server has locked up
  topic: failure-detection
  source: https://github.com/lbryio/lbry-sdk/issues/2328
- query: elapsed time is minus 59 minutes after ntpd corrected the clock
  topic: time-and-order
  source: https://github.com/KDAB/Charm/issues/101
- query: results are submitted with dates from the future
  topic: time-and-order
  source: https://github.com/open-mpi/mtt/issues/370
- query: time.time() returns a smaller value than before
  topic: time-and-order
  source: https://github.com/Xpra-org/xpra/issues/1470
- query: duplicated payments after the api returned 500
  topic: idempotency
  source: https://github.com/mollie/mollie-api-php/issues/642
- query: redirect and webhook both process the payment for one order
  topic: idempotency
  source: https://github.com/woocommerce/woocommerce-gateway-stripe/issues/683
- query: requests time out because a dead backend is still in the list
  topic: load-balancing
  source: https://github.com/hipache/hipache/issues/48
- query: http2 traffic is not spread evenly over instances
  topic: load-balancing
  source: https://github.com/linkerd/linkerd/issues/1441
- query: first backend always receives far more traffic
  topic: load-balancing
  source: https://github.com/nexcess/magento-turpentine/issues/1478
- query: slow reader puts the old version into the cache after an update
  topic: caching
  source: https://github.com/ido777/system-design-primer-update/issues/204
- query: concurrent misses start duplicate queries
  topic: caching
  source: https://github.com/constructive-io/constructive/pull/1753
- query: fetching a newly created row sometimes fails with read replicas
  topic: replication
  source: https://github.com/payloadcms/payload/pull/13023
- query: replica lag doesn't recover and the site shows outdated data
  topic: replication
  source: https://github.com/fecgov/openFEC/issues/2699
- query: two concurrent calls with the same key both create a row in postgres
  topic: isolation
  source: https://github.com/kvet/queuert/issues/3
- query: postgres transaction doesn't protect against concurrent updates
  topic: isolation
  source: https://github.com/dexidp/dex/issues/628
- query: race when posting to a new account violates the primary key
  topic: isolation
  source: https://github.com/tiana-code/fincore-engine/issues/152
- query: does lambda read the same kinesis records again after a failure
  topic: lambda-events
  source: https://github.com/awslabs/lambda-streams-to-firehose/issues/44
- query: function keeps retrying old dynamodb stream records
  topic: lambda-events
  source: https://github.com/awslabs/fhir-works-on-aws-deployment/pull/38
- query: please reduce your request rate on PutObject
  topic: s3-scale
  source: https://github.com/aws/aws-sdk-pandas/issues/1316
- query: still getting SlowDown with exponential backoff and different prefixes
  topic: s3-scale
  source: https://github.com/aws/aws-sdk-cpp/issues/1257
- query: message that arrives late is missing from the tumbling window
  topic: stream-processing
  source: https://github.com/feldera/feldera/issues/3164
- query: emit only the final aggregation result per window
  topic: stream-processing
  source: https://github.com/confluentinc/ksql/issues/1030
- query: leveldb corruption after power loss
  topic: storage-engines
  source: https://github.com/google/leveldb/issues/333
- query: db files unreadable on the next boot after pulling the plug
  topic: storage-engines
  source: https://github.com/FabMo/FabMo-Engine/issues/79
- query: server accepts requests but stops answering above 150 rps
  topic: overload
  source: https://github.com/kevinkreiser/prime_server/issues/63
- query: server stops responding with 2000 concurrent connections
  topic: overload
  source: https://github.com/jerrypnz/breeze/issues/1
- query: thousands of clients try again instantly when the server is down
  topic: retries
  source: https://github.com/FoldingAtHome/fah-issues/issues/511
- query: quota errors are retried although that is pointless
  topic: retries
  source: https://github.com/GoogleCloudPlatform/PerfKitBenchmarker/pull/17
- query: one of three services fails to process the event, how to revert the others
  topic: saga
  source: https://softwareengineering.stackexchange.com/questions/354911
- query: rabbitmq consumer receives messages in the wrong order
  topic: messaging
  source: https://github.com/rabbitmq/rabbitmq-server/issues/1775
- query: requeued message loses its position in the queue
  topic: messaging
  source: https://github.com/rabbitmq/rabbitmq-java-client/issues/653
- query: reads randomly return resurrected data when repair didn't run
  topic: quorums
  source: https://github.com/scylladb/scylladb/issues/8970
- query: row is present with local_quorum in one dc and missing in the other
  topic: quorums
  source: https://github.com/scylladb/scylladb/issues/3557
- query: deploy hangs and all writes stall behind the migration's table lock
  topic: migrations
  source: https://github.com/margince/margince/issues/1806
- query: alter table and backfill deadlock with live traffic
  topic: migrations
  source: https://github.com/boardsesh/boardsesh/pull/3496
- query: edited a note on my pc and my phone and one edit is gone
  topic: crdts
  source: https://github.com/standardnotes/forum/issues/117
- query: device comes back online and overwrites newer edits
  topic: crdts
  source: https://github.com/syncthing/syncthing/issues/10457
- query: commit hangs when one data node is stopped during xa
  topic: atomic-commitment
  source: https://github.com/actiontech/dble/issues/1644
- query: prepared transaction not found after reconnecting
  topic: atomic-commitment
  source: https://github.com/h2database/h2database/issues/2347
- query: serverless function takes 7 seconds after being idle
  topic: lambda-execution
  source: https://github.com/vercel/vercel/issues/6292
- query: load test reached the maximum of open rds connections from lambdas
  topic: lambda-execution
  source: https://github.com/cds-snc/forms-terraform/pull/1058
- query: same id goes to a different server after we added two more
  topic: partitioning
  source: https://github.com/ClickHouse/ClickHouse/issues/10034
- query: new documents all end up in the second shard
  topic: partitioning
  source: https://github.com/rethinkdb/rethinkdb/issues/4085
- query: sequential writes create a hot spot on a few storage servers
  topic: partitioning
  source: https://github.com/apple/foundationdb/issues/11510
- query: reconstructing state from a million events is slow
  topic: event-sourcing
  source: https://github.com/spatie/laravel-event-sourcing/issues/60
- query: next command fails because the projection isn't up to date yet
  topic: cqrs
  source: https://github.com/proophsoftware/es-emergency-call/issues/5
- query: projections stall and miss events after a restart
  topic: cqrs
  source: https://github.com/kurrent-io/KurrentDB/issues/1330
- query: TransactWriteError when several jobs increment a counter at once
  topic: dynamodb-consistency
  source: https://github.com/pynamodb/PynamoDB/issues/1264
- query: rate exceeded for shard although we read very little data
  topic: kinesis
  source: https://github.com/rockset/rocksdb-cloud/issues/55
- query: some puts in a PutRecords batch fail silently
  topic: kinesis
  source: https://github.com/aws-samples/aws-lambda-fanout/pull/34
- query: requests hang and use up all sockets when a backend is gone
  topic: circuit-breaker
  source: https://github.com/swisspost/gateleen/issues/84
- query: every proxied request blocks for 60 seconds when downstream is unreachable
  topic: circuit-breaker
  source: https://github.com/decocms/studio/pull/2967
- query: lock does not work for distributed instances
  topic: leases-and-fencing
  source: https://github.com/go-co-op/gocron/issues/841
- query: other instance doesn't take over the scheduled task when I stop the first
  topic: leases-and-fencing
  source: https://github.com/lukas-krecan/ShedLock/issues/109
- query: run a scheduled job once in a distributed system
  topic: leases-and-fencing
  source: https://github.com/go-co-op/gocron/issues/181
- query: every instance fires each sweep concurrently
  topic: leases-and-fencing
  source: https://github.com/qnophq/qnop/issues/52
- query: messages consumed twice during rebalancing
  topic: messaging
  source: https://github.com/mailgun/kafka-pixy/issues/62
- query: consumer yields duplicate messages
  topic: messaging
  source: https://github.com/dpkp/kafka-python/issues/1078
- query: consumer reads messages more than once
  topic: messaging
  source: https://github.com/RuckusWirelessIL/pentaho-kafka-consumer/issues/34
- query: command could get lost if auto-commit happens before it is forwarded
  topic: kafka
  source: https://github.com/eclipse-hono/hono/issues/2480
- query: receiving messages again from 55 onwards after restart
  topic: messaging
  source: https://github.com/confluentinc/librdkafka/issues/3549
- query: stale cache sometimes never purged
  topic: caching
  source: https://github.com/spiritix/lada-cache/pull/124
- query: no correct way to invalidate cache entries
  topic: caching
  source: https://github.com/duomark/epocxy/issues/43
- query: many threads pound the database after invalidation
  topic: caching
  source: https://github.com/keycloak/keycloak/pull/22989
- query: hot page expired and every miss regenerated it at once
  topic: caching
  source: https://github.com/shukiv/jabali-panel/pull/394
- query: manager restart leads to infinite vote rounds
  topic: raft
  source: https://github.com/moby/swarmkit/issues/963
- query: slave restart can lead to master re-elections
  topic: raft
  source: https://github.com/kurrent-io/KurrentDB/issues/1917
- query: no broker becomes leader after cluster restart
  topic: raft
  source: https://github.com/camunda/camunda/issues/429
- query: rejoining node stuck trying to start election
  topic: raft
  source: https://github.com/weaviate/weaviate/issues/5830
- query: follower restart can trigger an election
  topic: raft
  source: https://github.com/camunda/camunda/issues/7175
- query: slaves lagging by hours are elected master
  topic: replication
  source: https://github.com/openark/orchestrator/issues/83
- query: failover should wait until slave has read all relay log
  topic: replication
  source: https://github.com/signal18/replication-manager/issues/73
- query: replica cannot keep up when primary has high workload
  topic: replication
  source: https://github.com/MicrosoftDocs/azure-docs/issues/63854
- query: replica is up but not replicating
  topic: replication
  source: https://github.com/ankane/distribute_reads/issues/26
- query: updates lost when transactions run in parallel
  topic: isolation
  source: https://github.com/MonetDB/MonetDB/issues/448
- query: two users order simultaneously and the sum is overwritten
  topic: isolation
  source: https://github.com/derFaizio/nativescript-template-zixsol/issues/52
- query: commit succeeds but increment not reflected
  topic: isolation
  source: https://github.com/tursodatabase/turso/issues/5421
- query: two checkouts at once and we oversold
  topic: isolation
  source: https://github.com/Sylius/Sylius/issues/3138
- query: file has a time stamp in the future
  topic: time-and-order
  source: https://github.com/spdk/spdk/issues/1796
- query: clock on our machines set back one hour
  topic: time-and-order
  source: https://github.com/GoogleCloudPlatform/compute-image-packages/issues/554
- query: VM clock jumps after suspend
  topic: time-and-order
  source: https://github.com/QubesOS/qubes-issues/issues/2044
- query: traffic forwarded to unhealthy hosts
  topic: load-balancing
  source: https://github.com/envoyproxy/envoy/issues/11673
- query: requests sent to failed endpoints when over half are down
  topic: load-balancing
  source: https://github.com/envoyproxy/gateway/pull/4990
- query: disable endpoint automatically when it is down
  topic: load-balancing
  source: https://github.com/gravitee-io/issues/issues/92
- query: webhook retries send duplicate charge events
  topic: idempotency
  source: https://github.com/scalekit-inc/org-brain-workshop/issues/10
- query: one order came in as four a second apart
  topic: idempotency
  source: https://github.com/OpenBazaar/OpenBazaar/issues/1276
- query: webhook creates duplicate order
  topic: idempotency
  source: https://github.com/razorpay/razorpay-magento/pull/181
- query: doesn't fully recover from a brief overload
  topic: overload
  source: https://github.com/Metaswitch/sprout/issues/1234
- query: webserver stops responding when overloaded
  topic: overload
  source: https://github.com/apache/texera/issues/3526
- query: killed under stress instead of rejecting traffic with 503
  topic: overload
  source: https://github.com/Metaswitch/sprout/issues/1626
- query: servers overwhelmed by traffic take on more than they can complete
  topic: overload
  source: https://github.com/guardian/frontend/pull/12834
- query: throttling although table and GSIs are on-demand
  topic: dynamodb-partitions
  source: https://github.com/BrighterCommand/Brighter/issues/2810
- query: throughput exceeds the current capacity of your table or index
  topic: dynamodb-partitions
  source: https://github.com/praetorian-inc/chariot-ui/issues/684
- query: throttled events while consumed throughput is low
  topic: dynamodb-partitions
  source: https://github.com/sebdah/dynamic-dynamodb/pull/122
- query: same hash key causes hot partition
  topic: dynamodb-partitions
  source: https://github.com/brianfrankcooper/YCSB/issues/1222
- query: server errors between updating code and running migrations
  topic: migrations
  source: https://github.com/aptivate/dye/issues/92
- query: older code runs against the new database model
  topic: migrations
  source: https://github.com/deployphp/deployer/issues/959
- query: old API server reads after new schema is in place
  topic: migrations
  source: https://github.com/CMSgov/beneficiary-fhir-data/pull/956
- query: second window stays open and result isn't emitted
  topic: stream-processing
  source: https://github.com/apache/flink/pull/28874
- query: windows get stuck with stragglers when an upstream is silent
  topic: stream-processing
  source: https://github.com/WallarooLabs/wally/issues/2761
- query: crash with fsync off corrupts binlog
  topic: storage-engines
  source: https://github.com/beanstalkd/beanstalkd/issues/546
- query: acknowledged data lost after crash
  topic: storage-engines
  source: https://github.com/baidu/ins/issues/32
- query: empty sst file caused by system crashes
  topic: storage-engines
  source: https://github.com/apache/horaedb/issues/394
- query: missing commits after crash
  topic: storage-engines
  source: https://github.com/greenlion/warp/issues/72
- query: node mistakenly marked dead
  topic: failure-detection
  source: https://github.com/ray-project/ray/issues/16945
- query: missed heartbeat warnings
  topic: failure-detection
  source: https://github.com/ray-project/ray/issues/15128
- query: worker joins for a few seconds and exits without reason
  topic: failure-detection
  source: https://github.com/vllm-project/vllm/issues/19960
- query: zookeeper thinks a node is dead before the node realizes
  topic: failure-detection
  source: https://github.com/puniverse/galaxy/issues/6
- query: origin connections retried as fast as possible
  topic: retries
  source: https://github.com/apache/trafficserver/issues/2591
- query: too many connections on reconnect after short outage
  topic: retries
  source: https://github.com/owncloud/client/issues/5674
- query: aggressive retries on service busy error amplify load
  topic: retries
  source: https://github.com/temporalio/temporal/issues/3023
- query: add delays to network retries
  topic: retries
  source: https://github.com/rust-lang/cargo/pull/11881
