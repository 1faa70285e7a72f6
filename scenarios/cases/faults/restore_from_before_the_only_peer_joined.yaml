# The checkpoint of n1 is from when it was alone. Restoring it restores a whole cluster, which draws
# a new identity and must refuse n2, as in a drill. No convergence can be asked then, so the restore
# must be left out.
# proof: harness/faults/injector_restore.c
# - splits_cluster(injector, action, i)
# + false
name: restore_from_before_the_only_peer_joined
duration: 5508579539ns
converge_within: 33m
seed_offset: 21
cluster:
  nodes: 2
  keyspace: {r: 2, w: 2, dw: 2}
  partitions: 4
  store: {log_segment: 64KiB, compression: none}
  founders: 1
  hedge_after: 0
clients:
  - {name: client, count: 2, keys: 20}
operations:
  - {at: 61ms, client: client2, node: n1, set: k6, size: 18432}
  - {at: 359500002ns, client: client1, node: n1, set: k8, size: 200}
  - {at: 2051657025ns, client: client2, node: n1, read: k11}
  - {at: 4718579539ns, client: client2, node: n1, get: k9}
faults:
  - {at: 996625003ns, kind: disk_snapshot, nodes: n1, for: 289687506ns}
  - {at: 1676604512ns, kind: join, nodes: n2}
  - {at: 1937875024ns, kind: checkpoint, nodes: n1}
  - {at: 2218479539ns, kind: restore, nodes: n1, for: 50us}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
