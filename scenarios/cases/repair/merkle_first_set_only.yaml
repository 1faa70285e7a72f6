# Of the leaves that differ only the first ones are compared.
#
# Written directly, not by shrink. n2 misses 250 keys, and has time for two exchanges. Each begins
# with 32 leaves, so the keys must be many, and are not written out.
# proof: engine/node/repair/anti_entropy_entries.c
# - exchange->leaf_next += exchange->set_count;
# + exchange->leaf_next = exchange->leaves.count;
name: merkle_first_set_only
duration: 2s
converge_within: 25s
cluster:
  nodes: 2
  partitions: 16
  keyspace: {n: 2, r: 1, w: 1, sloppy: false, dw: 0}
  handoff_interval: 0
  anti_entropy_interval: 10s
  read_repair: false
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - name: writer
    nodes: n1
    start: 200ms
    stop: 1000ms
    rate: 500
    gaps: even
    keys: 400
    distribution: sequential
    mix: {set: 1}
faults:
  - {at: 500ms, kind: crash, nodes: n2, for: 700ms}
reaches:
  - {figure: writes, at_least: 300}
  - {figure: tree_keys_synced, at_least: 200}
