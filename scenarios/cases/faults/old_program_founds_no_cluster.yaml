# The only founder got the old program and an empty disk, and founded a cluster of the old version.
# There `strict` implies nothing, so its writes broke what the scenario promises.
# proof: harness/faults/injector_identity.c
# - has_old_program &= !may_found_old_cluster(injector, node);
# + has_old_program &= true | may_found_old_cluster(injector, node);
name: old_program_founds_no_cluster
duration: 5s
cluster: {nodes: 1, keyspace: {strict: true}}
clients: [{count: 1, rate: 20, keys: 2, mix: {set: 1}}]
faults:
  - {at: 500ms, kind: downgrade, nodes: n1, for: 200ms}
  - {at: 500ms, kind: disk_wipe, nodes: n1, for: 100ms}
expect: {activity: off}
