# A move does not wait for keys whose only copy a disk has lost: they become absent or older.
# proof: engine/node/replica/readiness.c
# - return count + (find_awaited_hints(node) != MEMBER_NONE) + only_copy_blocks_move(node) +
# + return count + (find_awaited_hints(node) != MEMBER_NONE) +
# scenario: topology/lost_keys_hold_a_move by false_absence
name: move_passes_lost_keys
duration: 4000610us
converge_within: 90s
cluster:
  nodes: 3
  founders: 3
  keyspace: {n: 1, r: 1, w: 1, sloppy: false}
  partitions: 1
  anti_entropy_interval: 1s
  store: {memtable: 128, block: 32, cache: 32, compression: none, log_segment: 256KiB}
clients:
  - {name: client, count: 2, keys: 200, context: none}
operations:
  - {at: 0, client: client2, node: n3, put: k113, size: 800}
faults:
  - {at: 2s, kind: bit_rot, nodes: "n3 n2 n1", files: table, bits: 6}
  - {at: 4s, kind: keyspaces, cluster: {keyspace: {n: 2, r: 1, w: 2, sloppy: false}}}
expect:
  activity: off
  sample_every: 12500us
  marks: [value_table_dropped, next_phase_proposed, phase_over]
disk: {read_latency: {low: 340us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
seed_offset: 40
