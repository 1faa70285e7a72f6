# Proves that what a node knows stays with its data. Keys of two prefixes are deleted, and their
# tombstones collected. Then replication factors change, a keyspace or a member may be added, nodes
# restart all the while, and one returns with a disk or a checkpoint from before the deletes. A node
# that forgot too much would bring deleted keys back; one that kept too much would discard the keys
# that it gains.
name: known_through_changes
proves: restarts during changes of n neither bring deleted keys back nor lose the keys that move
duration: 8s
converge_within: 90s
cluster:
  nodes: {between: 3..5}
  founders: {between: 3..nodes}
  keyspace: {n: {between: 2..3}, r: 1, w: 2, sloppy: false}
  keyspaces:
    - {name: other, prefix: "o:", n: {between: 1..3}, r: 1, w: 1, sloppy: false}
  partitions: 8
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  reconnect_after: 50ms
  anti_entropy_interval: 200ms
  store: {sync: always}
clients:
  - {name: writer, rate: 150, start: 200ms, stop: 700ms, key_prefix: k, keys: 30, mix: {set: 1}}
  - {name: deleter, rate: 60, start: 1200ms, stop: 1600ms, key_prefix: k, keys: 30, mix: {delete: 1}}
  - {name: other, rate: 20, start: 200ms, key_prefix: "o:", keys: 60, mix: {set: 3, delete: 1}}
faults:
  - {at: 500ms, kind: checkpoint, nodes: n1}
  - {at: 900ms, for: 10ms, kind: disk_snapshot, nodes: n1}
  - at: 4s
    kind: keyspaces
    cluster:
      keyspace: {n: {between: 2..3}}
      keyspaces:
        - {name: other, prefix: "o:", n: {between: 1..3}, r: 1, w: 1, sloppy: false}
        - {one_of: [~, {name: ones, prefix: k1, n: {between: 2..3}, r: 1, w: 2, sloppy: false}]}
  - {one_of: [~, {at: 3500ms..5s, kind: join, nodes: all}]}
  - {at: 3800ms..5s, for: 100ms..1500ms, kind: {one_of: [disk_rollback, restore]}, nodes: n1}
  - {at: 4s, for: 3s, kind: random, kinds: [crash], every: 100ms..600ms, lasting: 10ms..200ms}
expect:
  figures:
    - {figure: tombstones_removed, at_least: 1}
