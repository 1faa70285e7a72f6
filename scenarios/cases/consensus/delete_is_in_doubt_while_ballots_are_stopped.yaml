# Lost disks stop the ballots in the client's data centre. A DEL began one that had to fail, and the
# next DEL met its promise, and ended in doubt although its local quorum had stored it.
# proof: engine/node/replica/loss/loss_votes.c
# - (!config->linearizable && stops_majority
# + (false && stops_majority
name: delete_is_in_doubt_while_ballots_are_stopped
seed_offset: 5100209
duration: 14902ms
converge_within: 120s
cluster:
  keyspace:
    n: {us: 3, eu: 2}
    sloppy: false
    r: local
    w: local
  partitions: 8
  request_timeout: 300ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 4716ms
  restart_after_halt: 200ms
  nodes: 8
  founders: 7
  node_settings:
  - {nodes: n1..n3 n8, datacentre: us}
  - {nodes: n4..n6, datacentre: eu}
  - {nodes: n7, datacentre: arbiter}
  keyspaces:
  - {name: locks, prefix: "lock:", linearizable: true, n: {us: 2, eu: 2, arbiter: 1}}
  - {name: regional, prefix: "other:", n: {eu: 2}}
network: {datacentres: [{from: us, to: eu, link: {latency: {low: 2ms, high: 3ms}}}]}
clients:
- {name: locker, count: 1, node: any, rate: 15, timeout: 900ms, key_prefix: "lock:", keys: 6, mix: {set: 2, get: 2, setnx: 1, remove: 1}}
- {name: writer, count: 2, node: any, rate: 8, timeout: 900ms, keys: 12, mix: {set: 4, get: 2, remove: 1}}
- {name: other, count: 1, node: any, rate: 6, timeout: 900ms, key_prefix: "other:", keys: 16, mix: {set: 2, get: 1}}
faults:
- {at: 1s, kind: procedures, how: kill}
- at: 6901ms
  kind: force_out
  nodes: "datacentre:us"
expect: {margins: checked, activity: measured}
