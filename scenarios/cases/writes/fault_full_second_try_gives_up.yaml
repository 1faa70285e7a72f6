# A write that has to come again finds the disk of the owner that minted it full, and is left in
# doubt.
# proof: engine/node/coordinator/coordinator_put_mint.c
# - WRITE_MEETS_FULL_DISK); if (
# + WRITE_MEETS_FULL_DISK); if (request->put.stage == STAGE_FINAL ||
name: fault_full_second_try_gives_up
duration: 81ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {r: 1, dw: 0}
  hedge_after: 10ms
  store: {sync: interval, log_allocate: false}
clients:
  - {name: writer, count: 2}
operations:
  - {at: 50ms, client: writer1, node: n1, set: k18}
  - {at: 53ms, client: writer2, node: n2, set: k18}
faults:
  - {at: 50ms, kind: disk, nodes: n1, disk: {capacity: 1KiB}}
  - {at: 80ms, kind: crash, nodes: "n1 n2 n3"}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
expect: {figures: [{figure: writes_in_doubt, at_most: 0}]}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: hints_stored, at_least: 1}
  - {figure: disk_errors, at_least: 1}
