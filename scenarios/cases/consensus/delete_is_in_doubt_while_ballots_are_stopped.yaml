# Lost disks stop the ballots in the client's data centre. A DEL began one that had to fail, and the
# next DEL met its promise, and ended in doubt although its local quorum had stored it.
# proof: engine/node/replica/loss/loss_votes.c
# - (!config->linearizable && stops_majority
# + (false && stops_majority
name: delete_is_in_doubt_while_ballots_are_stopped
duration: 6s
cluster:
  keyspace: {n: {us: 3, eu: 2}, sloppy: false, r: local, w: local}
  partitions: 1
  request_timeout: 300ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  nodes: 5
  node_settings: [{nodes: n1..n3, datacentre: us}, {nodes: n4 n5, datacentre: eu}]
network: {datacentres: [{from: us, to: eu, link: {latency: 2ms}}]}
clients:
  - {name: locker, count: 1, rate: 20, stop: 3s, key_prefix: l, mix: {setnx: 1}}
  - {name: writer, count: 1, datacentre: us, node: any, start: 3600ms, stop: 5500ms, keys: 4,
     think_time: 30ms, mix: {set: 1, remove: 2}}
faults:
  - {at: 1s, kind: disk_absent, nodes: n1 n2, for: 5s}
  - {at: 3s, kind: crash, nodes: all, for: 10ms}
expect: {figures: [{figure: writes_in_doubt, clients: writer, at_most: 0}]}
