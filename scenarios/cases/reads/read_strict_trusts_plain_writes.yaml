# A strict read does not repair what a plain write has left, so the next one may not see it.
#
# Made by dunlin-sim shrink from scenarios/quorums/strict_plain_reads.yaml, seed 1. It failed by
# linearizability: a1 went back: #4 was there by 5.928997 s and again at 6.491242 s, and #5 came
# in between
# proof: engine/node/coordinator/coordinator_get.c
# - if (!is_linearizable && quorum_repairs_first(&round->quorum) && request->object.size > 0)
# + struct object object; bool is_plain = request->object.size > 0 &&
# + object_decode(buffer_bytes(&request->object), &object) && object_exists(&object, node->wall) &&
# + (object.siblings[0].flags & SIBLING_BLIND) != 0; if (!is_plain &&
# + quorum_repairs_first(&round->quorum) && request->object.size > 0)
# scenario: quorums/strict_plain_reads by linearizability regular_reads
name: read_strict_trusts_plain_writes
duration: 7702217167ns
converge_within: 60s
cluster:
  checks_strict: false
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, dw: 0}
  gossip_interval: 200ms
  request_timeout: 400ms
  read_repair: false
  store: {sync: always, log_segment: 256KiB, compression: none, memtable: 32, cache: 32, block: 32}
  partitions: 4
clients:
  - {name: writer_a, count: 1, key_prefix: a, keys: 3}
  - {name: writer_b, count: 1, key_prefix: b, keys: 3}
  - {name: reader_a, count: 5, key_prefix: a, keys: 3}
  - {name: reader_b, count: 3, key_prefix: b, keys: 3}
operations:
  - {at: 3595600492ns, client: reader_b1, node: n3, read: b0}
  - {at: 3611829993ns, client: writer_a1, node: n2, set: a1, size: 800}
  - {at: 3615931627ns, client: reader_b1, node: n2, get: b0}
  - {at: 3624701455ns, client: reader_a2, node: n4, read: a1}
  - {at: 3636109643ns, client: reader_b3, node: n4, get: b1}
  - {at: 3637621248ns, client: reader_a3, node: n2, read: a1}
  - {at: 3642734764ns, client: writer_b1, node: n4, remove: b1}
  - {at: 3657825616ns, client: reader_a3, node: n2, read: a1}
  - {at: 3661085422ns, client: reader_b1, node: n4, get: b0}
  - {at: 3678862320ns, client: reader_b2, node: n2, read: b1}
  - {at: 3694251137ns, client: reader_b1, node: n4, read: b1}
  - {at: 3699568517ns, client: reader_b3, node: n4, get: b1}
  - {at: 3716340087ns, client: reader_b3, node: n4, get: b1}
  - {at: 3729652040ns, client: reader_a2, node: n3, get: a1}
  - {at: 3748884882ns, client: reader_b1, node: n2, read: b1}
  - {at: 3755755314ns, client: reader_b3, node: n3, get: b1}
  - {at: 3774587381ns, client: reader_a4, node: n3, read: a1}
  - {at: 3784718521ns, client: reader_b1, node: n2, read: b0}
  - {at: 3791205418ns, client: reader_b3, node: n4, read: b1}
  - {at: 3814047102ns, client: reader_b1, node: n2, read: b1}
  - {at: 3820534151ns, client: reader_a4, node: n2, get: a1}
  - {at: 3821213876ns, client: reader_a2, node: n3, read: a1}
  - {at: 3835513872ns, client: reader_b3, node: n2, read: b1}
  - {at: 5656387497ns, client: writer_b1, node: n4, set: b0, size: 800}
  - {at: 5675919947ns, client: reader_b3, node: n3, get: b0}
  - {at: 5681701184ns, client: reader_b1, node: n3, get: b0}
  - {at: 5703735520ns, client: reader_b1, node: n4, get: b1}
  - {at: 5739699278ns, client: reader_b3, node: n4, read: b1}
  - {at: 5775245849ns, client: writer_a1, node: n2, set: a1, size: 800}
  - {at: 5797177242ns, client: reader_a4, node: n3, get: a1}
  - {at: 6017616573ns, client: reader_b1, node: n3, read: b0}
  - {at: 6023945021ns, client: reader_a3, node: n2, read: a1}
  - {at: 6050978095ns, client: reader_b2, node: n4, read: b0}
  - {at: 6113422213ns, client: reader_a3, node: n2, get: a1}
  - {at: 6223664568ns, client: reader_a3, node: n3, read: a1}
  - {at: 6436088583ns, client: writer_a1, node: n4, set: a1, size: 800}
  - {at: 6447073360ns, client: reader_b3, node: n2, read: b1}
  - {at: 6453020893ns, client: reader_a2, node: n2, get: a1}
  - {at: 6456802917ns, client: reader_b2, node: n3, read: b0}
  - {at: 6459486881ns, client: writer_b1, node: n1, set: b0, size: 800}
  - {at: 6486285271ns, client: reader_b2, node: n4, read: b1}
  - {at: 6491242237ns, client: reader_a4, node: n3, read: a1}
  - {at: 6507469203ns, client: reader_a2, node: n3, get: a1}
  - {at: 6530393526ns, client: reader_b3, node: n3, read: b0}
  - {at: 6531030866ns, client: reader_b2, node: n4, get: b1}
faults:
  - at: 200ms
    kind: link
    from: "n1 n2 n3 n4"
    to: "n1 n2 n3 n4"
    link: {latency: {kind: exponential, mean: 8ms}}
  - {at: 2225156952ns, kind: pause, nodes: n4, for: 312267274ns}
  - {at: 4339183770ns, kind: pause, nodes: n2, for: 453710837ns}
  - {at: 4943624930ns, kind: pause, nodes: n1, for: 467717348ns}
  - {at: 5627225327ns, kind: partition, for: 371572160ns, groups: ["n1 n2 n3", n4], one_way: true}
  - {at: 6014601834ns, kind: pause, nodes: n3, for: 403228403ns}
  - {at: 6228377646ns, kind: partition, for: 247738995ns, groups: [n4, "n1 n2 n3"]}
expect: {activity: off}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 6}
  - {figure: reads, at_least: 39}
  - {figure: flushes, at_least: 1}
seed_offset: 9
