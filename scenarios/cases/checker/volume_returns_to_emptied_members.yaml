# All members start without their volumes, and so without a write floor. One clock had been ahead,
# so the first volume to return knows a later time than that of the write which they have taken.
# proof: harness/judge/claims/claims_watermark.c
# - claims->has_former_disk = true;
# + claims->has_former_disk = false;
name: volume_returns_to_emptied_members
duration: 1664ms
converge_within: 201s
seed_offset: 374988
cluster:
  checks_strict: false
  forms_first: false
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  keyspaces:
    - name: second
      prefix: "at:1"
      n: 3
      r: 2
      w: 2
      dw: 0
      pr: 0
      pw: 1
      sloppy: false
      strict: true
  partitions: 8
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 71ms
  suspect_after: 260ms
  dead_after: 660ms
  reconnect_after: 24ms
  hedge_after: 28ms
  handoff_interval: 350ms
  anti_entropy_interval: 330ms
  read_repair: false
  restart_after_halt: 240ms
  store:
    sync: always
    sync_interval: 660ms
    log_segment: 64KiB
    memtable: 1KiB
    table: 1KiB
    block: 128
    cache: 0
  limits: {row_cache: 100}
  fixed_limits: {compaction_piece: 1KiB, manifest: 1KiB}
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: n1, clock: {offset: 8s}}
network: {connection_timeout: 2100ms, link: {latency: {low: 300us}}}
disk:
  unsynced: drawn
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: b, count: 1, key_prefix: "at:"}
operations:
  - {at: 1100ms, client: b1, delete: "at:8"}
  - {at: 1660ms, client: b1, node: n2, put: "at:8"}
faults:
  - {at: 1650ms, kind: disk_absent, nodes: "n3 n2 n1", period: 31ms, for: 10ms}
expect: {within_fault_model: true, activity: off}
