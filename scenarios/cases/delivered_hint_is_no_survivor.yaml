# Both replicas are wiped while n2 removes a hint that it has delivered. Its disk still shows that
# hint, but the write is rightly lost.
name: delivered_hint_is_no_survivor
duration: 1964ms
converge_within: 354s
seed_offset: 889566
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, sloppy: true}
  partitions: 8
  vnodes: 16
  placement: balanced
  request_timeout: 260ms
  gossip_interval: 110ms
  suspect_after: 220ms
  dead_after: 250ms
  handoff_interval: 1500ms
  anti_entropy_interval: 2900ms
  read_repair: false
  scan: cluster
  ask_all: true
  restart_after_halt: 410ms
  store: {sync: always, sync_interval: 310ms, log_segment: 16KiB, table: 8KiB}
network: {connection_timeout: 14s, link: {latency: {low: 300us}}}
disk:
  unsynced: drawn
  sector: 4KiB
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "om:", keys: 200}
operations:
  - {at: 453ms, client: a1, put: "om:103"}
faults:
  - {at: 20ms, kind: partition, for: 1470ms, groups: [n1, n3]}
  - {at: 1956ms, kind: disk_wipe, nodes: "n1 n3", for: 1ms, when: {mark: hint_removed}}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
