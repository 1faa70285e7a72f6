# Two more disks go just as n6 has refilled. Its statement is still under way, so n8 counted it
# among the replicas that lack data, and reported a loss that had no cause.
# proof: engine/node/replica/loss/incomplete.c
# - next.hopeless & (reported | ~view->withheld);
# + next.hopeless | (reported & 0);
# unit test: incomplete_test
name: report_by_an_outdated_statement
seed_offset: 5100600
duration: 17290ms
converge_within: 120s
cluster:
  keyspace:
    n: {us: 3, eu: 3}
    sloppy: true
    r: local
    w: local
  partitions: 8
  request_timeout: 300ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1503ms
  restart_after_halt: 200ms
  nodes: 8
  founders: 8
  node_settings:
  - {nodes: n1..n3 n8, datacentre: us}
  - {nodes: n4..n6, datacentre: eu}
  - {nodes: n7, datacentre: arbiter}
  keyspaces:
  - {name: locks, prefix: "lock:", linearizable: true, n: {us: 2, eu: 2, arbiter: 1}}
  - {name: regional, prefix: "other:", n: {us: 1, eu: 3}}
network: {datacentres: [{from: us, to: eu, link: {latency: {low: 2ms, high: 13ms}}}]}
clients:
- {name: locker, count: 1, node: any, rate: 15, timeout: 900ms, key_prefix: "lock:", keys: 6, mix: {set: 2, get: 2, setnx: 1, remove: 1}}
- {name: writer, count: 2, node: any, rate: 8, timeout: 900ms, keys: 12, mix: {set: 4, get: 2, remove: 1}}
- {name: other, count: 1, node: any, rate: 6, timeout: 900ms, key_prefix: "other:", keys: 16, mix: {set: 2, get: 1}}
faults:
- {at: 1s, kind: procedures, how: kill}
- at: 6606ms
  kind: force_out
  nodes: "datacentre:us"
expect: {margins: checked, activity: measured}
