# A false alarm: all disks are lost, and n1 starts the new program before it gets the old one. Its
# disk is then no longer empty, but the old program would still found a cluster on it, and take a
# strict keyspace for a sloppy one, as release 0.9 does.
# proof: harness/faults/injector_identity.c
# - !injector->nodes[node].is_confirmed ||
# + injector->nodes[node].awaits_mark ||
name: old_program_on_an_unconfirmed_disk
duration: 8s
cluster: {nodes: 3, partitions: 4, keyspace: {strict: true}}
clients: [{count: 1, nodes: n1, rate: 20, keys: 4, mix: {set: 1}}]
faults:
  - {at: 1s, for: 100ms, kind: disk_wipe, nodes: all}
  - {at: 1s, for: 1s, kind: partition, groups: [n1, "n2 n3"]}
  - {at: 1200ms, for: 100ms, kind: downgrade, nodes: n1}
