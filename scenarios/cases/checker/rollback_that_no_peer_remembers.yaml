# n1 is rolled back, and all peers restart before it meets one. Nobody can tell it of its loss, so
# its read may be stale. The write must survive on n2.
# proof: harness/judge/truth/truth_disks.c
# - disk->has_gone_back = true; disk->starts_unaware = !disk->is_noted;
# + disk->has_gone_back = disk->starts_unaware = false;
name: rollback_that_no_peer_remembers
duration: 58900us
converge_within: 402s
seed_offset: 983289
cluster:
  nodes: 3
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: n1, datacentre: east}
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false, siblings: winner}
  partitions: 1
  vnodes: 4
  request_timeout: 175ms
  gossip_interval: 160ms
  suspect_after: 630ms
  dead_after: 1s
  reconnect_after: 10ms
  handoff_interval: 2200ms
  anti_entropy_interval: 3700ms
  read_repair: true
  ask_all: true
  restart_after_halt: 190ms
  store:
    sync: always
    sync_interval: 1480ms
    log_segment: 16KiB
    memtable: 1
    cache: 1
    block: 32
    compression: none
network: {connection_timeout: 70s, link: {latency: {low: 300us}}}
clients:
  - {name: a, count: 1, timeout: 44ms, key_prefix: "fc:", keys: 20, context: fresh}
  - {name: b, count: 1, key_prefix: "fc:", keys: 20, context: none}
operations:
  - {at: 10ms, client: b1, node: n1, set: "fc:2", size: 12800}
  - {at: 24ms, client: a1, node: n3, get: "fc:2"}
faults:
  - {at: 7ms, kind: disk_snapshot, nodes: n1, for: 100us}
  - {at: 20ms, kind: disk_rollback, nodes: n1, for: 10ms}
  - {at: 21ms, kind: crash, nodes: "n2 n3 n1", for: 1ms, how: kill}
expect: {activity: off}
disk:
  read_latency: {low: 136us}
  sync_latency: {low: 600us}
  write_latency: {low: 50us}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
