# A read that finds the deadline passed stores no tombstone.
# proof: engine/node/coordinator/linearizable.c
# - return count > 1 || (count == 1 && !object_exists(&object, node->wall));
# + return count > 1 && node != NULL;
# scenario: drawn/drawn_consensus by linearizability
name: consensus_expiry_unwritten
duration: 5090625011ns
cluster:
  nodes: 5
  founders: 3
  keyspace: {n: 3, linearizable: true}
  partitions: 1
  request_timeout: 234ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 288ms
  reconnect_after: 17ms
  anti_entropy_interval: 200ms
  read_repair: true
  limits: {}
  clock: {offset: -10ms}
  node_settings:
    - {nodes: random, clock: {offset: 80ms}}
  store: {log_segment: 256KiB, compression: none}
network: {connection_timeout: 500ms, link: {latency: {low: 500us}}}
disk:
  sync_latency: {low: 1ms}
  read_latency: {low: 17ms}
  write_latency: {low: 50us}
  unsynced: lost
clients:
  - {name: client, count: 6, keys: 6}
operations:
  - {at: 3587719452ns, client: client1, node: n5, get: k0}
  - {at: 3593393676ns, client: client2, node: n2, get: k5}
  - {at: 3720654251ns, client: client2, node: n2, cas: k5, size: 800}
  - {at: 3744159521ns, client: client1, node: n1, setnx: k5, size: 128, ttl: 117ms}
  - {at: 3871702614ns, client: client2, node: n2, cas: k0, size: 128, ttl: 129ms}
  - {at: 3941164071ns, client: client1, node: n1, cas: k0, size: 128, ttl: 387ms}
  - {at: 4194762884ns, client: client1, node: n1, get: k5}
faults:
  - {at: 598ms, kind: partition, for: 112375001ns, groups: [n4, n1]}
  - at: 690ms
    kind: partition
    for: 57ms
    groups: [marked, "n1 n2 n3 n4 n5"]
    when: {mark: proposal_prepared}
  - {at: 822750002ns, kind: partition, for: 112375001ns, groups: [n4, n1]}
  - {at: 896000001ns, kind: crash, nodes: n1, for: 916624999ns, how: power}
  - {at: 1047500004ns, kind: partition, for: 112375001ns, groups: [n4, n1]}
  - {at: 1194000002ns, kind: crash, nodes: n3, for: 916624999ns}
  - {at: 1272250006ns, kind: partition, for: 130ms, groups: [n4, n1]}
  - {at: 1509625002ns, kind: partition, for: 112375001ns, groups: [n2, n4]}
  - at: 1527624999ns
    kind: partition
    for: 75ms
    groups: [marked, "n1 n2 n3 n4 n5"]
    when: {mark: ballot_promised}
  - {at: 1583624999ns, kind: pause, nodes: marked, for: 80ms, when: {mark: proposal_stored}}
  - {at: 1648624999ns, kind: partition, for: 2s, groups: [n1, n2]}
  - {at: 1734375004ns, kind: partition, for: 112375001ns, groups: [n2, n4]}
  - {at: 1807625003ns, kind: partition, for: 112375001ns, groups: [n1, n5]}
  - {at: 1826750005ns, kind: partition, for: 112375001ns, groups: [n2, n4]}
  - {at: 2032375005ns, kind: partition, for: 112375001ns, groups: [n1, n5]}
  - {at: 2105625004ns, kind: crash, nodes: n1, for: 899ms, how: power}
  - {at: 2127624999ns, kind: join, nodes: n3}
  - {at: 2183875008ns, kind: partition, for: 112375001ns, groups: [n2, n4]}
  - {at: 2270125007ns, kind: partition, for: 112375001ns, groups: [n1, n5]}
  - {at: 2403625005ns, kind: partition, for: 112375001ns, groups: [n5, n3]}
  - {at: 4045125013ns, kind: partition, for: 112375001ns, groups: [n2, n4]}
  - {at: 4118375012ns, kind: partition, for: 112375001ns, groups: [n3, n2]}
  - {at: 4191625011ns, kind: crash, nodes: n1, for: 899ms, how: power}
  - {at: 4269875015ns, kind: partition, for: 112375001ns, groups: [n2, n4]}
  - {at: 4343125014ns, kind: partition, for: 112375001ns, groups: [n3, n2]}
  - {at: 4567875016ns, kind: partition, for: 112375001ns, groups: [n3, n2]}
expect:
  activity: off
  marks: [removed_under_promise, expiry_cutoff_adopted, expiry_waits_for_clock]
reaches:
  - {figure: writes, at_least: 4}
  - {figure: reads, at_least: 4}
  - {figure: restarts, at_least: 4}
