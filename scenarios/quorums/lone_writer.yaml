# Proves that contexts which are passed on are enough to write and delete for ever: each client has
# keys of its own, never reads, and gives back what its last write returned. A tombstone or value
# that the context did not cover would stay beside the next write, and after 64 of them the key
# would take no more. Values are so large that a growing key would be noticed.
name: lone_writer
proves: a client that always passes on the context of its last write leaves nothing behind, however often it deletes and writes a key
duration: 12s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
clients:
  - {name: a, key_prefix: "a:", keys: 1, think_time: {low: 1ms, high: 4ms}, start: 1s, context: last, mix: {put: 1, delete: 1}}
  - {name: b, key_prefix: "b:", keys: 1, node: any, think_time: {low: 1ms, high: 4ms}, start: 1s, context: last, mix: {put: 3, delete: 1}}
expect:
  figures:
    - {figure: writes_refused, at_most: 0}
    - {figure: siblings_at_end_max, at_most: 1}
    - {figure: writes, at_least: 1000}
