# n2 loses its disk just after a move has taken a partition from it, and starts with an older map.
# With w: 1 it must not acknowledge a write by that map: it drops the partition when the newer map
# comes. A member tells it the write floor only together with the version of its map.
name: wiped_node_waits_for_the_map
duration: 2182ms
converge_within: 258s
seed_offset: 874797
cluster:
  nodes: 4
  keyspace: {n: 2, r: 2, w: 1, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 2
  vnodes: 4
  request_timeout: 260ms
  gossip_interval: 110ms
  suspect_after: 220ms
  dead_after: 250ms
  handoff_interval: 1300ms
  anti_entropy_interval: 230ms
  read_repair: true
  ask_all: true
  restart_after_halt: 640ms
  store: {sync: interval, sync_interval: 860ms, log_segment: 64KiB, memtable: 8KiB}
  founders: 3
network: {connection_timeout: 9400ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  read_latency: {low: 48us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: b, count: 1, key_prefix: "of:", keys: 20, context: last}
operations:
  - {at: 2180ms, client: b1, node: n2, put: "of:14", size: 6329}
faults:
  - {at: 100ms, kind: join, nodes: n4}
  - at: 400ms
    kind: disk_wipe
    nodes: marked
    for: 100ms
    when: {mark: partition_dropped, delay: 380us}
expect: {activity: off}
reaches:
  - {figure: restarts, at_least: 1}
