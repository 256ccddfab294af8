# Problems from public bug reports, as their titles say or as somebody would type them into the search, each with the topic
# that explains it. The wording and the topics are model-labelled. They were collected after the topics' symptoms and the
# synonyms were written: don't copy them there, or they no longer measure anything.
- query: task picks up the same job multiple times
  topic: leases-and-fencing
  source: https://github.com/alphagov/notifications-api/pull/704
- query: scheduler with locker sometimes runs on multiple nodes
  topic: leases-and-fencing
  source: https://github.com/frankframework/frankframework/issues/1075
- query: two schedulers run every job concurrently
  topic: leases-and-fencing
  source: https://github.com/SparkDevNetwork/Rock/issues/6932
- query: scheduled jobs spuriously run on primary
  topic: leases-and-fencing
  source: https://github.com/ahonor/rundeck-vagrant/issues/1
- query: terminated webjob released the lock file of the new one
  topic: leases-and-fencing
  source: https://github.com/projectkudu/kudu/issues/2798
- query: leader re-election fails in a 2 node cluster
  topic: raft
  source: https://github.com/etcd-io/etcd/issues/922
- query: etcd keeps electing and failing
  topic: raft
  source: https://github.com/etcd-io/etcd/issues/12610
- query: 3 node cluster fails when one node reboots
  topic: raft
  source: https://github.com/etcd-io/etcd/issues/5299
- query: cluster struggles to elect leader when all peers start together
  topic: raft
  source: https://github.com/etcd-io/raft/issues/48
- query: removing a dead node made the cluster unhealthy
  topic: raft
  source: https://github.com/etcd-io/etcd/issues/2834
- query: a lagging replica can serve a stale ok
  topic: replication
  source: https://github.com/lmvdz/atrium/issues/211
- query: disconnected replica returned very old data for hours
  topic: replication
  source: https://github.com/tarantool/vshard/issues/453
- query: check replication lag before failover
  topic: replication
  source: https://github.com/hamravesh/mysql-manager/pull/10
- query: read only from the slaves which are up to date
  topic: replication
  source: https://github.com/thiagopradi/octopus/issues/465
- query: message that throws gets redelivered in a loop
  topic: messaging
  source: https://github.com/MassTransit/MassTransit/issues/1689
- query: message duplication on redelivery
  topic: messaging
  source: https://github.com/apache/pulsar/issues/946
- query: one message gets all consumers OOM killed in turn
  topic: messaging
  source: https://github.com/apache/pulsar/issues/5881
- query: un-acked message repeated in different consumers
  topic: messaging
  source: https://github.com/apache/pulsar/issues/3185
- query: settings changed in the database but APC shows the old ones
  topic: caching
  source: https://github.com/friendica/friendica/pull/776
- query: lists are not always invalidated when data is changed
  topic: caching
  source: https://github.com/GoogleDeveloperGroups/devfest-site/issues/46
- query: users don't see the latest information due to caching
  topic: caching
  source: https://github.com/dialoguemd/covid-19/issues/561
- query: cached values stuck forever
  topic: caching
  source: https://github.com/jmoenig/Snap/pull/2974
- query: threads race on the same record and the balance becomes incorrect
  topic: isolation
  source: https://github.com/spatie/larabank-traditional/issues/23
- query: non-atomic balance update
  topic: isolation
  source: https://github.com/kenlasko/monize/issues/99
- query: two concurrent purchases read the same balance
  topic: isolation
  source: https://github.com/buggyblues/shadow/pull/157
- query: optimistic lock fails because another transaction changed the version
  topic: isolation
  source: https://github.com/blnkfinance/blnk/issues/239
- query: simultaneous requests update the user's wallet
  topic: isolation
  source: https://github.com/stephenjude/laravel-wallet/pull/12
- query: duplicated billing requests
  topic: idempotency
  source: https://github.com/epam/cloud-pipeline/issues/2460
- query: duplicate invoice submission
  topic: idempotency
  source: https://github.com/duybtr/tbi/issues/41
- query: retry gets a fresh request id and the buyer is billed twice
  topic: idempotency
  source: https://github.com/Augustas11/macprovider/issues/762
- query: multiple payments from a single submission
  topic: idempotency
  source: https://github.com/bcgov/entity/issues/6561
- query: unexpected repeated billing charges
  topic: idempotency
  source: https://github.com/nexu-io/open-design/issues/6376
- query: loadbalancing algorithm is not working for tcp mode backends
  topic: load-balancing
  source: https://github.com/haproxytech/kubernetes-ingress/issues/479
- query: hash-based balancer doesn't distribute one client's traffic evenly
  topic: load-balancing
  source: https://github.com/MicrosoftDocs/azure-docs/issues/119294
- query: request hits the wrong backend when no more servers are available
  topic: load-balancing
  source: https://github.com/haproxy/haproxy/issues/873
- query: clock skew too high after a few hours
  topic: time-and-order
  source: https://github.com/lamassu/lamassu-machine/issues/111
- query: clock skew reported but ntpq does not show it
  topic: time-and-order
  source: https://github.com/FoldingAtHome/fah-issues/issues/1146
- query: autosync breaks when one machine's clock is ahead
  topic: time-and-order
  source: https://github.com/urbit/urbit/issues/320
- query: site takes forever to load with more and more traffic
  topic: overload
  source: https://github.com/alanshaw/david-www/issues/197
- query: service is down after a huge traffic spike
  topic: overload
  source: https://github.com/aaronpowell/httpstatus/issues/131
- query: front end crashes under extreme stress test
  topic: overload
  source: https://github.com/intel/analytics-zoo/issues/499
- query: bursts in load trigger overload
  topic: overload
  source: https://github.com/Metaswitch/sprout/issues/1401
- query: older clients throw exceptions on the new message format
  topic: schema-evolution
  source: https://github.com/rocicorp/mono/pull/928
- query: altering messages breaks clients that validate the schema
  topic: schema-evolution
  source: https://github.com/buttplugio/buttplug-csharp/issues/217
- query: deserialize new messages using old schemas
  topic: schema-evolution
  source: https://github.com/jcrist/quickle/pull/23
- query: response changed without compatibility negotiation
  topic: schema-evolution
  source: https://github.com/apache/iggy/issues/3127
- query: sometimes it rapidly scales to the max replicas
  topic: autoscaling
  source: https://github.com/agentsea/nebulous/issues/16
- query: replicas change between 1 and 2 quickly
  topic: autoscaling
  source: https://github.com/knative/serving/issues/12409
- query: autoscaler overprovisions on scale up
  topic: autoscaling
  source: https://github.com/wbuchwalter/Kubernetes-acs-engine-autoscaler/issues/2
- query: HPA scaling up without load
  topic: autoscaling
  source: https://github.com/llm-d/llm-d-autoscaling/issues/1044
- query: cluster member list contains dead members
  topic: failure-detection
  source: https://github.com/hazelcast/hazelcast-nodejs-client/pull/227
- query: data loss after recovery
  topic: storage-engines
  source: https://github.com/akumuli/Akumuli/issues/380
- query: data cannot be recovered after the server is powered off
  topic: storage-engines
  source: https://github.com/questdb/questdb/issues/2420
- query: after electricity shutdown all data got deleted
  topic: storage-engines
  source: https://github.com/rr-/szurubooru/issues/763
- query: any option to avoid corruption on power failure
  topic: storage-engines
  source: https://github.com/h2database/h2database/issues/2443
- query: offline written notes are deleted when starting sync
  topic: crdts
  source: https://github.com/Fmstrat/ownnote/issues/258
- query: failed sync caused data loss days later
  topic: crdts
  source: https://github.com/todotxt/todo.txt-ios/issues/160
- query: editing file on two devices results in lost data
  topic: crdts
  source: https://github.com/syncthing/docs/issues/345
- query: conflicting edits are silently forgotten
  topic: crdts
  source: https://github.com/laurent22/joplin/issues/13121
- query: sync on mac wipes information
  topic: crdts
  source: https://github.com/logseq/logseq/issues/8940
