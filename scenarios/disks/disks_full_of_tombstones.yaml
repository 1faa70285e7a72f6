# While n3 is paused no tombstone is collected, and they fill the other disks. They must leave GC
# some of the reserve. Each node then lacks some deletes, and the watermark waits until it has them.
#
# The later writes wait for the steps that follow n3's return at 7.5 s. A full node surveys its dead
# bytes within 2 s. GC then fills the disks once more, because a removal takes space before it frees
# any. A session that is refused for that reason is repeated after 2 s, and the watermark needs two
# more rounds. GC of the rest takes up to 4 s.
name: disks_full_of_tombstones
proves: disks that are full of tombstones take the writes that they have missed, and free themselves
duration: 19s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {n: 3, r: 1, w: 1, sloppy: false}
  keyspaces: [{name: everywhere, prefix: new, n: 3, r: 1, w: 3, sloppy: false}]
  gossip_interval: 100ms
  request_timeout: 300ms
  handoff_interval: 500ms
  anti_entropy_interval: 500ms
  store: {memtable: 16KiB, table: 8KiB, log_segment: 16KiB, compression: none}
disk: {capacity: 384KiB, reports_free_space: true}
clients:
  - {name: deleter, count: 4, rate: 800, start: 1s, stop: 7s, keys: 20000, mix: {remove: 1}}
  - {name: lasting, count: 1, rate: 20, start: 1s, stop: 7s, key_prefix: kept, keys: 200, distribution: sequential, value_size: 200, mix: {set: 1}}
  - {name: later, count: 1, rate: 20, start: 17s, key_prefix: new, keys: 100, value_size: 2KiB, mix: {set: 1}}
faults:
  - {at: 500ms, kind: pause, nodes: n3, for: 7s}
expect:
  figures:
    - {figure: writes_refused_for_space, at_least: 100}
    - {figure: availability_permille, clients: later, at_least: 1000}
  marks: [tombstone_collected]
