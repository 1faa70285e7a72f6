# With one of three nodes down, writes hold their credit until they are synced. It must grow quickly
# enough for slow syncs, because the disks have room for the load.
# proof: engine/node/coordinator/admission/credit.c
# - return lane->syncs_slowly &&
# + return false &&
name: slow_syncs_with_a_replica_down
duration: 12s
cluster: {nodes: 3, partitions: 64, keyspace: {n: 3, r: 2, w: 2, dw: 2}}
disk: {sync_latency: 400ms}
clients: [{count: 4, nodes: n1 n2, node: any, start: 4s, rate: 300, keys: 100000, mix: {set: 1}}]
faults: [{at: 3s, kind: crash, nodes: n3}]
expect:
  figures: [{figure: writes_refused, at_most: 0}, {figure: writes, at_least: 2000}]
