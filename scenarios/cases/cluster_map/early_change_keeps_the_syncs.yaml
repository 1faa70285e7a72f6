# A founder never comes, so the others do not know the cluster's version when they give it up. The
# map that they make from the first one must still have writes wait for a sync.
# proof: engine/node/shape/founding.c
# - if (protocol_may_be_new_cluster(node))
# + if (false)
name: early_change_keeps_the_syncs
duration: 7s
cluster: {nodes: 4, partitions: 16, forms_first: false}
disk: {unsynced: lost}
clients: [{rate: 200, keys: 1000, mix: {set: 1}, nodes: n1, start: 4s, stop: 6s}]
faults:
  - {at: 0s, kind: crash, nodes: n4}
  - {at: 2s, kind: lose, nodes: n4}
  - {at: 5500ms, for: 100ms, kind: crash, how: power, nodes: n1 n2 n3}
reaches:
  - {figure: writes, at_least: 100}
