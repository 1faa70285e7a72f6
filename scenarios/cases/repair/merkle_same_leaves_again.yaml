# An exchange asks for the same leaves again when their sums do not tell what differs.
#
# Written directly, not by shrink. n2 has old versions of all keys of one tree. More must differ
# than 4,096 sums can tell, which no setting changes, so the writes are not written out. 6,000 keys
# are too few.
# proof: engine/node/repair/anti_entropy_sums.c
# - exchange->leaves_at_once = (exchange->set_count + 3) / 4;
# + exchange->leaves_at_once = exchange->set_count;
name: merkle_same_leaves_again
duration: 4s
converge_within: 30s
cluster:
  nodes: 2
  partitions: 1
  keyspace: {n: 2, r: 1, w: 1, sloppy: false, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 10s
  read_repair: false
network: {link: {latency: {low: 20us}, bandwidth: 4MiB}}
clients:
  - name: writer
    nodes: n1
    start: 500ms
    stop: 1500ms
    rate: 7000
    gaps: even
    keys: 7000
    distribution: sequential
    mix: {set: 1}
  - name: late
    nodes: n1
    start: 2500ms
    stop: 3500ms
    rate: 7000
    gaps: even
    keys: 7000
    distribution: sequential
    mix: {set: 1}
faults:
  - {at: 2400ms, for: 1500ms, kind: crash, nodes: n2}
expect: {figures: [{figure: tree_bytes_per_key, at_most: 50}]}
reaches:
  - {figure: tree_keys_synced, at_least: 6500}
