# Riak: objects expired by themselves and stayed in the trees. When one replica built its tree anew,
# it left them out, and suddenly a million keys seemed to differ that no replica had any more.
# https://github.com/martinsumner/kv_index_tictactree/issues/60
# Dunlin: what goes by itself is a tombstone, and it leaves the tree in the write that removes it.
name: trees_differ_by_expiry
proves: replicas that forgot deletes agree with one that never knew them
duration: 12s
cluster:
  nodes: 3
  request_timeout: 200ms
  anti_entropy_interval: 300ms
clients:
  - {name: writer, rate: 100, start: 1s, stop: 4s, keys: 90, context: last, mix: {put: 1, delete: 1}}
faults:
  - {at: 10s, for: 100ms, kind: disk_wipe, nodes: n1}
expect:
  figures:
    - {figure: tombstones_removed, at_least: 30}
