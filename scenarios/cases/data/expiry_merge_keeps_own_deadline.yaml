# A merge keeps the deadline that the replica has, although the other copy has a later update.
# proof: engine/data/object/body.c
# - if (left->deadline_at.value != right->deadline_at.value) return left->deadline_at.value >
# - right->deadline_at.value ? left : right;
# + if (left->deadline_at.value != 0 || right->deadline_at.value != 0) return
# + left->deadline_at.value != 0 ? left : right;
# scenario: family/repair_never_ends_over_a_ttl
name: expiry_merge_keeps_own_deadline
duration: 4520102940ns
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, sloppy: false}
  read_repair: false
  handoff_interval: 0
  anti_entropy_interval: 300ms
  store: {memtable: 512, cache: 512, block: 512, log_segment: 256KiB, compression: none}
  request_timeout: 62500us
network: {connection_timeout: 300ms, link: {latency: {low: 300us}}}
clients:
  - {name: writer, count: 1, in_flight: 4096, keys: 8}
  - {name: left, count: 1, in_flight: 4096, keys: 8}
  - {name: right, count: 1, in_flight: 4096, keys: 8}
operations:
  - {at: 1163653502ns, client: writer1, node: n1, set: k7, size: 2217, ttl: 1h}
  - {at: 2906250659ns, client: right1, node: n2, expire: k7, ttl: 1h}
  - {at: 2910050659ns, client: left1, node: n1, expire: k7, ttl: 1h}
faults:
  - {at: 1963653502ns, kind: partition, for: 1756449438ns, groups: ["n1 left1", "n2 n3 right1"]}
expect: {activity: off, marks: [bodies_joined, read_waits_for_store, session_repaired]}
disk: {write_latency: {low: 194us}, read_latency: {low: 10800ns}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 3}
  - {figure: flushes, at_least: 1}
