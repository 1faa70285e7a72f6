# A removed entry is dropped although a deeper level holds the key.
# proof: engine/store/work/compaction_merge.c
# - return (!merge->removed && !has_expired(merge->expires, wall)) ||
# - version_is_deeper(compaction->version, compaction->to, compaction->merge.key);
# + return !merge->removed && !has_expired(merge->expires, wall);
# scenario: family/tombstone_over_older_table
name: compaction_drops_tombstone
duration: 9s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1}
  request_timeout: 200ms
  anti_entropy_interval: 300ms
  store: {memtable: 2KiB, block: 1KiB, table: 8KiB, log_segment: 8KiB}
clients:
  - {name: writer, rate: 300, stop: 3s, keys: 600, distribution: sequential, mix: {put: 1}}
  - {name: deleter, rate: 30, start: 4s, stop: 5s, keys: 600, distribution: sequential, mix: {delete: 1}}
  - {name: other, rate: 100, start: 6s, keys: 300, key_prefix: other, mix: {put: 1}}
faults:
  - {at: 8s, for: 100ms, kind: crash, nodes: n1}
expect:
  figures:
    - {figure: tombstones_removed, at_least: 10}
    - {figure: compactions, at_least: 5}
