# Fails by design on some seeds, to show what `dunlin-sim likelihood` finds. The key has one
# replica, and twice a random node loses its disk. The run is lost once that replica is drawn.
name: one_copy_is_unlucky
proves: with N = 1, a write survives the loss of a disk only by luck
duration: 4s
cluster: {partitions: 64, nodes: 4, keyspace: {n: 1, r: 1, w: 1}}
clients: [{name: alice, nodes: n1}]
operations:
  - {at: 500ms, client: alice, set: k1}
faults:
  - {at: 1s, for: 200ms, kind: disk_wipe, nodes: random}
  - {at: 3s, for: 200ms, kind: disk_wipe, nodes: random}
expect:
  metrics: [{metric: writes_lost, at_most: 0}]
