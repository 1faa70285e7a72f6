# A holder that restarts does not count the hints that it has.
#
# Made by dunlin-sim shrink from scenarios/hint_survives_crash.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n2 and n3 have
# different trees over partition 62
# proof: engine/node/node_start.c
# - hints_count(node, member, 0, size); if (!is_self(node, member)) hints_came(node, member);
# + (void)size;
# scenario: hint_survives_crash by convergence
# scenario: family/fallback_restarted
name: hints_forgotten_at_restart
duration: 120400us
converge_within: 60s
cluster: {nodes: 3, anti_entropy_interval: 0, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 100ms, client: writer1, put: k20}
faults:
  - {at: 100ms, kind: crash, nodes: n3}
  - {at: 120ms, kind: crash, nodes: n1}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 2}
