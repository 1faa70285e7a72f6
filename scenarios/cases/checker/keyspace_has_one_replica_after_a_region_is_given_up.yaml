# A region is given up, and leaves a keyspace with one replica, which then loses its disk. The
# checker still counted on as many copies as the keyspace had asked for before.
# proof: harness/judge/truth/truth_maps.c
# - return is_lower ? standing.after->w : keyspace->w;
# + return is_lower ? keyspace->w : keyspace->w;
name: keyspace_has_one_replica_after_a_region_is_given_up
seed_offset: 5100110
duration: 18735ms
converge_within: 120s
cluster:
  keyspace:
    n: {us: 3, eu: 2}
    sloppy: true
    r: local
    w: local
  partitions: 8
  request_timeout: 300ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 4578ms
  restart_after_halt: 200ms
  nodes: 7
  founders: 7
  node_settings: [{nodes: n1..n3 n7, datacentre: us}, {nodes: n4..n6, datacentre: eu}]
  keyspaces:
  - {name: locks, prefix: "lock:", linearizable: true, n: {eu: 3}}
  - {name: regional, prefix: "other:", n: {us: 1, eu: 3}}
network: {datacentres: [{from: us, to: eu, link: {latency: {low: 2ms, high: 8ms}}}]}
clients:
- {name: locker, count: 1, node: any, rate: 15, timeout: 900ms, key_prefix: "lock:", keys: 6, mix: {set: 2, get: 2, setnx: 1, remove: 1}}
- {name: writer, count: 2, node: any, rate: 8, timeout: 900ms, keys: 12, mix: {set: 4, get: 2, remove: 1}}
- {name: other, count: 1, node: any, rate: 6, timeout: 900ms, key_prefix: "other:", keys: 16, mix: {set: 2, get: 1}}
faults:
- {at: 1s, kind: procedures, how: power}
- at: 1847ms
  kind: force_out
  nodes: "datacentre:eu"
expect: {margins: checked, activity: measured}
