# Replay of the log does not bring the trees back.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by compared: n3
# has compared partition 18 with n2 in a session that began at 24.063619 s, but it lacks #1 of
# k454, which n2 has held since 0.051312 s
# proof: engine/store/recovery/recovery_log.c
# - /* What the tables hold, tallies and all, would count twice. */
# + batch.has_tally = false; /* What the tables hold, tallies and all, would count twice. */
name: merkle_tally_not_replayed
duration: 60ms
converge_within: 60s
cluster: {nodes: 3, handoff_interval: 0, keyspace: {dw: 0}}
clients:
  - {name: left, count: 1, keys: 600, context: last}
operations:
  - {at: 50ms, client: left1, put: k454}
faults:
  - {at: 40ms, kind: crash, nodes: n3}
  - {at: 52ms, kind: crash, nodes: "n2 n1 n3"}
disk:
  write_latency: {low: 50us}
  unsynced: lost
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 3}
expect: {marks: [hint_stored, coordinator_keeps_hint, restarted]}
