# A page of entries that is full says that nothing more follows.
#
# Made by dunlin-sim shrink from scenarios/repair/merkle_pages.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 90.000 s after the last fault: n1 and n2 have
# different trees over partition 1; their owners differ on k13
# proof: engine/node/repair/tree_reply.c
# - send_page(node, member, true);
# + send_page(node, member, false);
name: merkle_entries_page_cut
duration: 100ms
converge_within: 90s
cluster:
  nodes: 2
  partitions: 4
  keyspace: {n: 2, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 0
  read_repair: false
clients:
  - {name: writer, count: 1, keys: 3000}
operations:
  - {at: 80ms, client: writer1, put: k105}
  - {at: 80ms, client: writer1, put: k39, size: 53248}
  - {at: 90ms, client: writer1, put: k13}
faults:
  - {at: 90ms, kind: disk_wipe, nodes: n2, for: 10ms}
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
  - {figure: restarts, at_least: 1}
