# n1 stops while its disk is slow, and its last sync ends long after the disk is good again. The
# fault lasts until then, so no answer is due from n1.
name: slow_sync_outlasts_its_fault
duration: 921ms
converge_within: 207600ms
seed_offset: 162349
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 2, pw: 2, sloppy: false, strict: false}
  keyspaces:
    - name: second
      prefix: "if:1"
      n: 3
      r: 2
      w: 2
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: true
  partitions: 1
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 89ms
  suspect_after: 250ms
  dead_after: 550ms
  handoff_interval: 460ms
  anti_entropy_interval: 160ms
  read_repair: false
  restart_after_halt: 100ms
  store:
    sync: always
    sync_interval: 240ms
    log_segment: 64KiB
    table: 4KiB
    memtable: 2KiB
    block: 1KiB
    cache: 1KiB
network: {connection_timeout: 1500ms, link: {segment: 256, latency: {low: 300us}}}
disk:
  unsynced: lost
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 1, key_prefix: "if:"}
operations:
  - {at: 900ms, client: a1, set: "if:2"}
faults:
  - {at: 10ms, kind: disk, nodes: n1, for: 10ms, disk: {sync_latency: {low: 1600ms}}}
  - {at: 10ms, kind: stop, nodes: n1, for: 10ms}
expect: {activity: off}
