# Proves that a move survives nodes that forget the map by which they already went. A node takes a
# new map as soon as it learns it, and syncs it a moment later. Here the power fails in between,
# twice during a join, and then on a proposer that alone knows what a majority has chosen.
name: power_before_map_syncs
proves: a move goes on when the power fails between learning a map and syncing it
duration: 24s
converge_within: 60s
cluster:
  nodes: 5
  founders: 4
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  gossip_interval: 200ms
  anti_entropy_interval: 1s
  store: {sync: always, log_segment: 64KiB}
disk: {unsynced: lost}
clients:
  - {name: writer, count: 3, node: any, rate: 30, keys: 20, mix: {set: 3, get: 2, remove: 1}}
faults:
  - {at: 1s, kind: join, nodes: n5}
  - {when: {mark: map_learnt, node: n2}, for: 300ms, kind: crash, how: power, nodes: marked}
  - {when: {mark: joint_phase_begun, node: n3}, for: 300ms, kind: crash, how: power, nodes: marked}
  - {at: 21s, kind: leave, nodes: n4}
  - {at: 21s, when: {mark: paxos_map_chosen}, for: 300ms, kind: crash, how: power, nodes: marked}
expect:
  marks: [paxos_vote_recovered]
  figures:
    - {figure: faults_without_effect, at_most: 0}
