# With w = 1 a member acknowledges writes alone. Here one does so while it is cut off. As soon as it
# is back it is to leave, and it dies when it has heard of that, but before the others have what it
# took. They must wait for it: nobody else can give them its writes.
name: leaver_dies_with_a_write
proves: a member that leaves and is dead is waited for when it may have the only copy of a write
duration: 12s
converge_within: 60s
cluster:
  nodes: 5
  partitions: 256
  keyspace: {n: 3, r: 3, w: 1, sloppy: false}
  gossip_interval: 50ms
  suspect_after: 300ms
  dead_after: 300ms
  anti_entropy_interval: 30s
  read_repair: false
  store: {sync: always}
network: {link: {latency: {low: 5ms, high: 20ms}}}
clients:
  - {name: far, count: 8, nodes: n1, failover: false, rate: 400, start: 1s, stop: 2s, keys: 1000, mix: {set: 1}}
  - {name: near, count: 4, nodes: "n2 n3 n4 n5", node: any, rate: 40, start: 1s, keys: 1000, mix: {get: 1}}
faults:
  - {at: 900ms, for: 1300ms, kind: partition, groups: [n1 far, rest]}
  - {at: 2210ms..2300ms, kind: leave, nodes: n1}
  - {at: 2300ms..2500ms, for: 8s, kind: crash, nodes: n1}
