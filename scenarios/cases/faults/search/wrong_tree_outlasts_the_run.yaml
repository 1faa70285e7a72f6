# The run ends before the fault does. Its scrub must come all the same, because nothing else shows
# the wrong tree of a key's only replica.
# proof: harness/faults/injector.c
# - if (!trees->has_end)
# + if (true)
name: wrong_tree_outlasts_the_run
duration: 1s
converge_within: 20s
cluster: {nodes: 2, partitions: 4, keyspace: {n: 1, r: 1, w: 1, sloppy: false, dw: 0}}
clients:
  - {rate: 100, keys: 10, mix: {set: 1}}
faults:
  - {at: 500ms, for: 2s, kind: wrong_tree, nodes: n1}
