# A hint stays although its member refuses it, because it owns the key no more.
#
# Made by dunlin-sim shrink from scenarios/topology/fewer_owners.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n3 still keeps 1
# hint: k0 for n1
# proof: engine/node/repair/hints/handoff_replica.c
# - slot->member_has_it || is_no_owner
# + slot->member_has_it
name: hint_refused_stays
duration: 114ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 500ms
  partitions: 64
clients:
  - {name: writer, count: 1}
operations:
  - {at: 100ms, client: writer1, node: n3, put: k0}
faults:
  - {at: 100ms, kind: crash, nodes: n1, for: 13ms}
  - {at: 103ms, kind: keyspaces, cluster: {keyspace: {n: 2}}}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
