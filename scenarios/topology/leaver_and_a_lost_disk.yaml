# With w = 2 a commit gives one dead leaver up: another owner has each write, too. Here that
# other owner has lost its disk. The leaver has the last copies, and comes back with them.
name: leaver_and_a_lost_disk
proves: a dead leaver is waited for when the owner that shared its writes has lost them
duration: 7s
cluster:
  nodes: 5
  partitions: 32
  keyspace: {n: 2, r: {one_of: [1, 2]}, w: 2, sloppy: false}
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  anti_entropy_interval: 30s
  store: {sync: always}
clients:
  - {count: 2, node: any, rate: 100, stop: 1s, keys: 200, mix: {set: 1}}
faults:
  - {at: 1200ms, for: 5s, kind: crash, nodes: n1}
  - {at: 1200ms, for: 100ms, kind: disk_wipe, nodes: n2}
  - {at: 1400ms..2500ms, kind: leave, nodes: {one_of: [n1, n1 n2]}}
