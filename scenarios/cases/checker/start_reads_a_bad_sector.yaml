# A node that waited between reads of a bad sector in its start was taken for well.
# proof: harness/judge/truth/uptime.c
# - record->ready_since == UINT64_MAX ? TROUBLE_DELAY_MILLISECONDS_MAX :
name: start_reads_a_bad_sector
duration: 2830ms
converge_within: 190800ms
seed_offset: 845318
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: true, siblings: winner}
  partitions: 16
  vnodes: 1
  request_timeout: 130ms
  gossip_interval: 93ms
  suspect_after: 370ms
  dead_after: 2500ms
  handoff_interval: 180ms
  anti_entropy_interval: 110ms
  read_repair: false
  restart_after_halt: 130ms
  store: {sync: always, sync_interval: 170ms, log_segment: 64KiB}
network: {connection_timeout: 11s, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 4ms}
clients:
  - {name: flow, count: 1, key_prefix: "gk:f"}
operations:
  - {at: 2820ms, client: flow1, remove: "gk:f39"}
faults:
  - {at: 10ms, kind: bad_sector, nodes: n3}
  - {at: 20ms, kind: settings, nodes: "n1 n2 n3", for: 10ms, how: power, cluster: {}}
expect: {activity: off}
reaches:
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
