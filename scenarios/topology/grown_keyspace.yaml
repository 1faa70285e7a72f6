# Proves that a keyspace may get more copies: n is raised, and the nodes count
# nothing as held by a new owner before it has everything. Afterwards the disks of two nodes are
# lost, one after the other; the copies that were there before the change are gone then, and those
# that the change brought must have been whole.
name: grown_keyspace
proves: a keyspace with a greater n has all its copies soon, and can lose the old ones
duration: 34s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 2, r: 1, w: 2, sloppy: false}
  keyspaces:
    - {name: everywhere, prefix: "all:", n: 2, r: 1, w: 2, sloppy: false}
  gossip_interval: 200ms
  suspect_after: 600ms
  anti_entropy_interval: 500ms
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: early, count: 4, node: any, rate: 150, start: 1s, stop: 5s, keys: 300, key_prefix: "early:", mix: {put: 3, delete: 1}}
  - {name: settled, count: 2, node: any, rate: 150, start: 1s, stop: 5s, keys: 300, key_prefix: "all:", mix: {set: 1}}
  # One replica is asked, and it may be one that has just become an owner.
  - {name: reader, count: 4, node: any, rate: 300, start: 6s, keys: 300, key_prefix: "all:", mix: {get: 1}}
  - {name: always, count: 4, node: any, rate: 60, start: 1s, keys: 100, mix: {read: 1, put: 2, set: 1}}
faults:
  - {at: 6s, kind: keyspaces, cluster: {keyspace: {n: 3, r: 2, w: 2},
     keyspaces: [{name: everywhere, prefix: "all:", n: 3, r: 1, w: 3, sloppy: false}]}}
  - {at: 16s, for: 500ms, kind: disk_wipe, nodes: "pick:1"}
  - {at: 25s, for: 500ms, kind: disk_wipe, nodes: "pick:2"}
expect:
  figures:
    - {figure: writes_lost_excused, at_most: 0}
