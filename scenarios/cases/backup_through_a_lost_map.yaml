# A founder's disk loses its cluster map after n2 has joined, and it falls back on one in which n2
# has not arrived. A backup through it has n1 alone, and so lacks k1. It must count as damaged.
name: backup_through_a_lost_map
duration: 2383ms
converge_within: 120s
cluster:
  nodes: 2
  founders: 1
  keyspace: {n: 1, r: 1, w: 1, sloppy: false}
  node_settings: []
  partitions: 2
  request_timeout: 115ms
  gossip_interval: 59ms
  suspect_after: 235ms
  dead_after: 561ms
  reconnect_after: 55ms
  handoff_interval: 141ms
  anti_entropy_interval: 346ms
  read_repair: true
  store: {sync: always, memtable: 16KiB, log_segment: 16KiB}
network: {link: {latency: {low: 40ms}}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 10ms, client: client1, incr: k1}
faults:
  - {at: 160ms, kind: stop, nodes: "n1 n2", for: 10ms}
  - {at: 200ms, kind: join, nodes: n2}
  - {at: 172ms, kind: bit_rot, nodes: n1}
  - {at: 2270ms, kind: stop, nodes: "n1 n2", for: 100ms}
  - {at: 2370ms, kind: backup, nodes: n1}
expect: {activity: off}
disk:
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
  write_latency: {low: 50us}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: backups_failed, at_least: 1}
# release: 0.3.0+536b0f72bf90
