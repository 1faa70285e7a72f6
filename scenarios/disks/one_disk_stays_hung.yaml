# All disks stall, so all nodes ask to be passed over as owners. Two recover. The third must get no
# updates, although the others have yet to return to their places.
name: one_disk_stays_hung
proves: updates go to the healthiest replica, also while all have stepped back
duration: 24s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {n: 3, linearizable: true}
clients:
  - {name: early, count: 4, nodes: n1 n2, rate: 20, start: 1s, stop: 9s, keys: 20, mix: {incr: 1}}
  - {name: later, count: 4, nodes: n1 n2, rate: 20, start: 13s, keys: 20, mix: {incr: 1}}
faults:
  - {at: 5s, for: 1s, kind: disk, nodes: n1 n2, disk: {sync_latency: 4s}}
  - {at: 5s, kind: disk, nodes: n3, disk: {sync_latency: 20s}}
expect:
  marks: [slow_node_steps_back]
  figures:
    - {figure: availability_permille, clients: later, at_least: 1000}
