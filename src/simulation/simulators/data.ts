/** The simulators of databases, caches and messaging. */
import type { Simulator } from './simulator.ts';

export const DATA: readonly Simulator[] = [
  {
    id: 'isolation',
    title: 'Isolation levels',
    about: 'Run two transactions side by side, and find the level that stops each anomaly.',
    presets: {
      'Isolation levels': `
      system isolation { example two-withdrawals, isolation read-committed, latency-min 40ms, latency-max 40ms }
      until 2s
      view sequence
      label c1 "Ana", c2 "Ben", database "Database"
      switch "Transactions" example two-withdrawals "Two withdrawals", a-report "A report", doctors-on-call "Doctors on call", one-voucher "One voucher"
      switch "Isolation level" isolation read-committed "Read committed", snapshot "Snapshot", serializable-snapshot "Serializable"
      at 1ms { say "Watch the two transactions interfere. Which is the weakest level that stops them?" }
      expect violation of no-lost-update`,
    },
  },
  {
    id: 'dynamodb-transactions',
    title: 'DynamoDB transactions',
    about: 'Let two customers book one seat, and see which transaction is canceled.',
    presets: {
      'DynamoDB transactions': `
      system dynamodb-transactions { latency-min 40ms, latency-max 40ms }
      until 1500ms
      view sequence
      label app1 "Ana", app2 "Ben"
      at 100ms {
        say "Let Ana book the seat, and Ben before she has her answer. Then crash the coordinator halfway."
        wait 10ms
        app1 does "transact put seat anna if nothing, put payment anna"
        wait 20ms
        app2 does "transact put seat ben if nothing, put voucher ben"
      }
      eventually "Ben's transaction meets a conflict.": refused happens with why = "TransactionConflict"`,
    },
  },
  {
    id: 'storage-engines',
    title: 'B-trees and LSM trees',
    about: 'Give both engines the same load, and find where each one falls behind.',
    presets: {
      'B-trees and LSM trees': `
      system storage-engines
      until 16s
      view throughput
      label app "App", lsm "LSM tree", btree "B-tree"
      switch "Compaction" compaction leveled "Leveled", tiered "Tiered"
      switch "Bloom filters" filters on "On", off "Off"
      switch "Lookups" lookups rows "Rows", ranges "Ranges"
      at 4s {
        say "Drag the writes up until one engine falls behind. Then do the same with the reads."
        wait 1s
        app does "writes 400"
      }`,
    },
  },
  {
    id: 'sharded-sql',
    title: 'Sharded SQL',
    about: 'Query by the shard key and without it, and move a shard under load.',
    presets: {
      'Sharded SQL': `
      system sharded-sql { rate 0, latency-min 40ms, latency-max 40ms }
      until 1s
      view sequence of c1, r1, db1, db2, db3, db4, admin
      label c1 "App", r1 "Router", db1 "Shard A", db2 "Shard B", db3 "Shard C", db4 "Spare", admin "Admin"
      switch "Index of orders" index local "Local", global "Global"
      slider "Message loss" loss 0%, 10%, 30%
      at 1ms {
        say "Let the app find a customer, and then an order. How many shards does each query ask? Then try a global index."
        wait 10ms
        c1 does "find customer 5"
        wait 400ms
        c1 does "find order 23"
      }
      eventually: found happens`,
    },
  },
  {
    id: 'migration',
    title: 'Data migration',
    about: 'Move a table while customers use it: write both, backfill, compare, switch.',
    presets: {
      'Data migration': `
      system migration { release write-both }
      until 8s
      view log
      label app1 "Server 1", app2 "Server 2", app3 "Server 3", old "Old table", new "New table", backfill "Backfill"
      switch "A copy" copies replace-the-row "Replaces the row", compare-versions "Checks the version"
      slider "Changes per second" changes 0, 3, 10
      at 1s {
        say "The servers write to both tables. Click the backfill to copy the old rows, and look for one that it gets wrong."
        wait 10ms
        backfill does "copy"
      }
      eventually: copied happens`,
    },
  },
  {
    id: 'caching',
    title: 'Caching',
    about: 'Let a hot key expire, and protect the database from the stampede.',
    presets: {
      Caching: `
      system caching { keys 1, lifetime 10s }
      until 12s
      view traffic
      label cache "Cache", database "Database"
      switch "Leases" leases off "Off", on "On"
      switch "Early refresh" early-refresh off "Off", on "On"
      slider "TTL" lifetime 5s, 10s, 20s
      at 6s { say "Watch the database when the hot key expires. Then switch on leases or early refresh." }
      eventually "The expiry starts a stampede.": stampede happens`,
    },
  },
  {
    id: 'balancing',
    title: 'Load balancing',
    about: 'Slow one server down, and compare the algorithms that should avoid it.',
    presets: {
      'Load balancing': `
      system balancing { policy round-robin }
      until 14s
      view traffic
      label lb1 "Load balancer", s1 "Server 1", s2 "Server 2", s3 "Server 3", s4 "Server 4", s5 "Server 5", s6 "Server 6"
      switch "Algorithm" policy round-robin "Round robin", two-random-choices "Two random choices", least-connections "Least connections"
      switch "Health checks" checks none "None", shallow "Shallow", deep "Deep"
      at 4s {
        say "Click a server to slow it down or break it, and watch its queue. Then change the algorithm."
        wait 1s
        s3 does "service-time 800"
      }
      finally "Round robin keeps feeding the slow server.": s3 has queue-length > 20`,
    },
  },
  {
    id: 'messaging',
    title: 'Queues and logs',
    about: 'Crash a consumer at work, and see which orders are repeated or lost.',
    presets: {
      'Queues and logs': `
      system messaging { broker queue, orders 0, latency-min 40ms, latency-max 40ms }
      until 2s
      view log
      label producer "Shop", database "Results", c1 "Consumer 1", c2 "Consumer 2"
      switch "Broker" broker queue "Queue", log "Log"
      switch "Acknowledge" acknowledge after-the-work "After the work", before-the-work "Before the work"
      switch "Deduplication" duplicates stopped-by-the-database "On", not-stopped "Off"
      at 1ms {
        say "Let the shop send orders, and crash a consumer while it handles one. Then acknowledge before the work."
        wait 10ms
        producer does "order A"
        producer does "order B"
        producer does "order A"
      }
      finally: database has results = 3`,
    },
  },
  {
    id: 'kafka',
    title: 'Kafka',
    about: 'Crash a leader before it has replicated a record, under each setting of acks.',
    presets: {
      Kafka: `
      system kafka { records 0, acks leader-only, latency-min 30ms, latency-max 30ms }
      until 2500ms
      view log
      label b1 "Broker 1", b2 "Broker 2", b3 "Broker 3", producer "Producer"
      switch "acks" acks leader-only "1", "all" "all"
      slider "min.insync.replicas" min-insync-replicas 1, 2, 3
      switch "Unclean election" unclean-election off "Off", on "On"
      at 100ms {
        producer does "send"
        wait 300ms
        say "Let the producer send a record, and crash the leader as soon as it answers. Then try acks=all."
        wait 10ms
        cut b1 to b2, b3
        producer does "send"
        wait 70ms
        crash b1
        heal
      }
      expect violation of no-lost-record`,
    },
  },
  {
    id: 'stream-processing',
    title: 'Stream processing',
    about: 'Crash a job that counts clicks, and compare event time with processing time.',
    presets: {
      'Stream processing': `
      system stream-processing { time processing-time, clicks 60, checkpoint-interval 5s }
      until 55s
      view windows
      label phone1 "Ana’s phone", job "Counting job", bill "Bill"
      switch "Windows use" time processing-time "Processing time", event-time "Event time"
      slider "Watermark delay" watermark-delay 1s, 3s, 10s
      at 12s {
        say "Crash the job, and restart it a window later. Where do the missed clicks end up? Then switch to event time."
        wait 9s
        crash job
        wait 24s
        restart job
      }
      expect violation of own-window`,
    },
  },
];
