# Disks damage keys that have one replica. A node joins, another leaves, and n is raised. Each
# change waits for the operator to give the lost keys up, who does so once the faults have ended.
name: lost_keys_hold_a_move
proves: no change of the cluster passes over lost keys that nobody has given up
duration: 8s
converge_within: 90s
cluster:
  nodes: 4
  founders: 3
  keyspace: {n: 1, r: 1, w: 1, sloppy: false}
  partitions: 8
  anti_entropy_interval: 1s
  store: {memtable: 8KiB, block: 512, cache: 2KiB}
clients:
  - {name: client, count: 2, keys: 200, context: none}
faults:
  - {at: 2s, kind: bit_rot, nodes: "n1 n2 n3", files: table, bits: 6}
  - {at: 4s, kind: join, nodes: n4}
  - {at: 4s, kind: leave, nodes: n2}
  - {at: 6s, kind: keyspaces, cluster: {keyspace: {n: 2, r: 1, w: 2, sloppy: false}}}
expect:
  marks: [damage_beyond_repair, phase_over]
