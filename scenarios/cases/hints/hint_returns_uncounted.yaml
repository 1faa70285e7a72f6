# Damage brings back a hint that was removed, and so is not counted. Delivering it must not bring
# the count to 0 while another is kept, or the node's promise passes that one.
# proof: engine/node/replica/hints.c
# - kept->may_be_more && kept->count == 1
# + false
# unit test: hints_test
name: hint_returns_uncounted
seed_offset: 897
duration: 3354ms
converge_within: 120s
cluster:
  clock_bound: 0
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2, sloppy: true, dw: 0}
  partitions: 4
  request_timeout: 136ms
  gossip_interval: 63ms
  suspect_after: 296ms
  dead_after: 176ms
  reconnect_after: 84ms
  handoff_interval: 1302ms
  anti_entropy_interval: 222ms
  read_repair: false
  store: {sync: always, memtable: 2KiB, log_segment: 16KiB, compression: none}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 1409ms, link: {latency: {low: 280us}}, host_bandwidth: 0}
disk: {sync_latency: {low: 14800us}}
clients:
  - {name: client, count: 1}
  - {name: client_b, count: 1, key_prefix: u}
operations:
  - {at: 100ms, client: client1, set: k20, size: 200}
  - {at: 103ms, client: client_b1, set: u12, size: 200, ttl: 741ms}
  - {at: 1500ms, client: client_b1, set: u3, size: 800, ttl: 381ms}
  - {at: 3150ms, client: client1, node: n4, remove: k20}
  - {at: 3150ms, client: client1, node: n4, set: k2}
faults:
  - {at: 118ms, kind: upgrade, nodes: "n1 n4 n3 n2", for: 2ms}
  - {at: 2550ms, kind: backup, nodes: n2}
  - {at: 2550ms, kind: bit_rot, nodes: n4, bits: 5}
  - {at: 2730ms, kind: keyspaces, cluster: {keyspace: {n: 4, r: 2, w: 2}}}
  - {at: 2950ms, kind: partition, for: 400ms, groups: ["n1 n2", "n3 n4"]}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
# release: 0.4.0+69e0e7d540ba
