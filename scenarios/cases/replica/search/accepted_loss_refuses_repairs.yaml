# The operator gives up keys with one replica, but their quarantine ends only after anti-entropy. If
# the node went on refusing repairs of those keys, no session and no move would end.
# proof: engine/node/replica/merge.c
# - || only_copy_is_given_up(node))
# + )
name: accepted_loss_refuses_repairs
seed_offset: 24
duration: 8s
converge_within: 90s
cluster:
  nodes: 4
  founders: 3
  keyspace: {n: 1, r: 1, w: 1, sloppy: false, dw: 0}
  partitions: 8
  anti_entropy_interval: 1s
  store: {memtable: 8KiB, block: 512, cache: 2KiB}
disk: {queue_depth: 4}
clients:
  - {name: client, count: 2, keys: 200, context: none}
faults:
  - {at: 2s, kind: bit_rot, nodes: "n1 n2 n3", files: table, bits: 6}
  - {at: 4s, kind: join, nodes: n4}
  - {at: 4s, kind: leave, nodes: n2}
  - {at: 6s, kind: keyspaces, cluster: {keyspace: {n: 2, r: 1, w: 2, sloppy: false}}}
expect:
  marks: [damage_beyond_repair, phase_over]
