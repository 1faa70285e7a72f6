# A leaving node takes its hints for transferred although the receiver has refused them.
# proof: engine/node/repair/hints/hint_transfer.c
# - .member = node->member_ids[transfer->receiver],
# + .member = node->member_ids[node->self],
# proof: engine/node/repair/hints/hint_transfer.c
# - if (message->status != PEER_OK || (message->flags & PEER_FLAG_DURABLE) == 0) {
# + if (message->status == PEER_FAILED) {
# scenario: disks/full_fallback_leaves by handover
name: refused_transfer_counts
duration: 50s
cluster:
  nodes: 5
  founders: 4
  partitions: 8
  store: {memtable: 32KiB, log_segment: 32KiB, table: 32KiB}
clients:
  - {name: filler, count: 4, nodes: n1 n2 n4, stop: 14s, rate: 90, keys: 100000,
     value_size: 1KiB, values: random, mix: {set: 1}}
  - {name: deleter, count: 1, nodes: n2, stop: 40s, rate: 2, keys: 5, key_prefix: d,
     mix: {set: 1, delete: 1}}
faults:
  - {at: 0s, kind: disk, nodes: n1 n2 n4, disk: {capacity: 1MiB, reports_free_space: true}}
  - {at: 0s, kind: disk, nodes: n3, disk: {capacity: 400KiB, reports_free_space: true}}
  - {at: 15s, kind: replace, from: n1, to: n5}
expect:
  marks: [write_meets_full_disk, hints_transferred]
  figures:
    - {figure: move_milliseconds_max, at_most: 30s}
    - {figure: writes_lost, at_most: 0}
