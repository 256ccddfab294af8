title: Partitioning and rebalancing
topic: partitioning
defaults:
  nodes: 42
  reads: 450000
vary:
  nodes: [24, 60]
  reads: [300000, 600000]
opening: Your keys are spread over many nodes, and nodes join and fail every week. How does a client find a key's node, and what moves when the cluster changes?
hint: How many keys move when you add a node?

approaches:
  - id: ring
    name: Consistent hashing
    says: I hash keys and nodes onto a ring, with many virtual nodes for each machine. A key belongs to the next node clockwise.
    when: This is the default without a central controller. Few keys move when a node joins or leaves, but you can't choose which ones.
    probes: [moved, virtual-nodes, old-map, neighbor, flapping, zones]

  - id: slots
    name: Fixed partitions and a map
    says: I hash keys into thousands of fixed partitions. A controller assigns those to nodes, and clients cache the map.
    when: Right when you want to control what moves, and when. You have to run the controller.
    probes: [moved, old-map, controller, neighbor, flapping, zones]

  - id: modulo
    name: The hash modulo the node count
    says: Clients take a good hash of the key modulo the number of live nodes, which spreads the keys evenly and needs no map.
    exposedBy: You add one node. How many keys now map to a different node?
    unfit: One more node changes the result for {100 * nodes / (nodes + 1)}% of the keys. Nearly every read then goes to a node that doesn't have its key.

probes:
  - id: moved
    ask: Your nodes serve {reads} reads a second, spread evenly. You add one new node for every two that you have, all at once. How many reads a second are for keys that have changed their node?
    number: reads / 3
    unit: /s
    hint: What share of the larger cluster is new?
    because: One node in three is new, so the new ones take over a third of the keys, and with them {answer} reads a second.

  - id: virtual-nodes
    ask: On a hash ring, what do virtual nodes give you that one point for each machine doesn't?
    right: A failed machine's load spreads over many others.
    wrong:
      - text: A hot key's reads spread over several machines.
        note: A key still hashes to one point on the ring, and so to one machine.
      - text: Far fewer keys move when a new machine is added.
        note: A new machine takes about the same share of the keys either way.
      - text: Each key survives the failure of its own machine.
        note: Virtual nodes only decide which machine has a key. They don't make a second copy of it.
    hint: Who takes over a failed machine's part of the ring?
    because: With one point, the next machine on the ring inherits the whole load. With many points, each small range goes to a different machine.

  - id: old-map
    ask: A key has moved, but one client missed the news and writes to the old node. What keeps that write from going unnoticed?
    right: The old node checks ownership, and rejects writes for keys that it no longer owns.
    wrong:
      - text: The membership is stored in a linearizable service, such as etcd.
        note: This client isn't asking etcd. It's using its cached copy of the membership.
      - text: Clients reload the membership every few seconds.
        note: Until its next reload, the client still writes to the old node.
      - text: The move copies the key before it changes the owner.
        note: This write arrives after the key was copied, so the new node never gets it.
    hint: The write reaches only one machine, so the check has to be there.
    because: Only the old node sees the write, so that node has to refuse it. The refusal tells the client to look up the new owner.

  - id: controller
    ask: A controller assigns partitions to nodes, and clients cache that map. The controller is down for ten minutes, and all nodes are healthy. What should clients notice?
    right: Nothing, since they route by their cached maps.
    wrong:
      - text: Writes fail, while reads go on from the replicas.
        note: A client sends its writes straight to a node, so they don't need the controller either.
      - text: New keys fail, since they have no partition yet.
        note: A client hashes any key to a partition, without asking the controller.
      - text: Slower requests, which now go to every node.
        note: No partition has moved, so the clients' maps are still right.
    hint: Is the controller on the request path?
    because: Clients and nodes don't need the controller to serve a request. Only moves and repairs have to wait until it's back.

  - id: neighbor
    ask: Take another cluster, in which {nodes} nodes share {reads} reads a second, in three equal zones. One zone fails, and its load spreads evenly. How many more reads a second does each survivor get?
    number: reads / nodes / 2
    unit: /s
    hint: Two survivors share each lost node's load.
    because: Every two survivors share one lost node's load, so each gets 50% more, or {answer} more reads a second.

  - id: flapping
    ask: A node drops out for a minute, and others take over its keys. Then it rejoins with its data intact. What's the risk?
    right: It serves stale values for the keys that were written while it was away.
    wrong:
      - text: Most keys in the cluster change their node again.
        note: Only that node's own share of the keys moves back.
      - text: It gets a burst of misses for all of its keys.
        note: The node still has its data, so reads will find those keys.
      - text: Its keys now hash to different positions.
        note: A key's hash depends only on the key, so it doesn't change when a node leaves or rejoins.
    hint: Where did that minute's writes go?
    because: That minute's writes went to other nodes, so the returning node has to catch up before it serves reads.

  - id: zones
    ask: You keep three copies of each key, on three machines picked by hash. One of your three zones fails. What happens?
    right: A few percent of the keys lose all their copies.
    wrong:
      - text: Each of the keys loses exactly one of its copies.
        note: The hash can put two or three of a key's copies in the same zone.
      - text: A third of the keys lose all their copies.
        note: Each copy has a one-in-three chance of being in that zone, so all three are there for only one key in 27.
      - text: Some keys lose two copies, but none loses three.
        note: The hash can pick all three machines in that zone.
    hint: Does the hash know about zones?
    because: The hash ignores zones, so each copy has a one-in-three chance of being in the failed one. For one key in 27, all three are.

references:
  - title: "Redis Cluster specification, on hash slots and redirecting stale clients"
    url: https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/
