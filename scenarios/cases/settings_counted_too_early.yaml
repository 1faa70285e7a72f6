# Made by dunlin-sim shrink from scenarios/topology/raised_n.yaml, seed 1. It failed by a check of
# the engine: check failed: left == recount->left (engine/node/replica/recount.c:220)
# proof: engine/node/replica/recount.c
# - recount->left--;
# + recount->left = 0;
name: settings_counted_too_early
duration: 121ms
converge_within: 90s
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 500ms
  read_repair: false
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 100ms, client: writer1, put: k0}
faults:
  - at: 119ms
    kind: keyspaces
    cluster: {keyspace: {n: 4, r: 1, w: 2}}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
