# The only member cannot go back to before the other one left: the fault is left out, and named.
# proof: harness/faults/injector_effects.c
# - forgets_a_removal(injector, action)
# + false
# proof: harness/faults/injector_effects.c
# - destroys_the_map(injector, action)
# + false
name: rollback_that_forgets_a_removal
duration: 4s
cluster: {nodes: 2, keyspace: {n: 1, r: 1, w: 1, dw: 0}, partitions: 8, gossip_interval: 20ms}
faults:
  - {at: 650ms, for: 20ms, kind: disk_snapshot, nodes: n1}
  - {at: 500ms, kind: leave, nodes: n2}
  - {at: 3500ms, for: 50ms, kind: disk_rollback, nodes: n1}
expect: {activity: off}
reaches:
  - {figure: faults_without_effect, at_least: 1}
