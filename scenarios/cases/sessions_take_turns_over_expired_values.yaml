# Four nodes remove expired values at different times, two of them with a full disk. Sessions that
# fetch whole trees must leave the peers time for their own.
name: sessions_take_turns_over_expired_values
duration: 6799ms
converge_within: 120s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 3, w: 2, sloppy: true}
  node_settings: []
  partitions: 1
  request_timeout: 187ms
  gossip_interval: 54ms
  suspect_after: 455ms
  dead_after: 680ms
  reconnect_after: 78ms
  handoff_interval: 507ms
  anti_entropy_interval: 428ms
  read_repair: true
  store: {memtable: 8KiB, table: 4KiB, log_segment: 8KiB, compression: none}
network: {link: {latency: {low: 100us, high: 4411us}}}
clients:
  - count: 3
    node: any
    rate: 74
    timeout: 300ms
    keys: 136
    value_size: 1KiB..2KiB
    ttl: 200ms..2s
    mix: {set: 6, expire: 4, persist: 1, get: 3, remove: 1, put: 0}
faults:
  - {at: 1705ms, kind: disk, nodes: "random:2", disk: {capacity: 96KiB, reports_free_space: true}}
  - {at: 1374ms, for: 20ms, kind: upgrade, nodes: all}
  - {at: 2795ms, kind: raise_version}
  - {at: 2431ms, kind: raise_version}
  - {at: 3779ms, for: 20ms, kind: disk_snapshot, nodes: random}
  - {at: 4173ms, kind: backup, nodes: random}
  - {at: 4038ms, kind: join, nodes: random}
  - {at: 2256ms, kind: crash, for: 276ms, nodes: random, how: power}
  - {at: 1629ms, kind: partition, for: 1304ms, groups: [random, rest], one_way: true}
expect: {activity: measured}
seed_offset: 745887
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
