# Made by dunlin-sim shrink from scenarios/hint_survives_crash.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 10.000 s after the last fault: n1 still keeps 1
# hint: k0 for n3
# proof: engine/node/node.c
# - return; handoff_kick(node, member);
# + return;
# proof: engine/node/peer_dispatch.c
# - shape_meets(node, member, message->digest); handoff_kick(node, member);
# + shape_meets(node, member, message->digest);
name: hint_not_delivered_after_restart
duration: 270ms
converge_within: 10s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 60s
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: later, count: 1, context: last}
operations:
  - {at: 250ms, client: later1, put: k0}
faults:
  - {at: 220ms, kind: crash, nodes: n3, for: 50ms, how: kill}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
