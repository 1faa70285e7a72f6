# Two disks are put back unnoticed while the clocks are late and the intact member is down. That
# member later discards their write as deleted. The guarantees name this limit, so it is excused.
# proof: harness/judge/claims/claims_watermark.c
# - truth_has_old_floor(claims->history, minter)
# + false
name: old_disks_write_below_the_floor
seed_offset: 166123
duration: 50485647452ns
converge_within: 324s
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: true}
  partitions: 16
  vnodes: 1
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 95ms
  suspect_after: 220ms
  dead_after: 900ms
  reconnect_after: 100ms
  hedge_after: 0
  handoff_interval: 2400ms
  anti_entropy_interval: 140ms
  read_repair: false
  restart_after_halt: 1100ms
  store:
    sync: always
    sync_interval: 1280ms
    log_segment: 16KiB
    log_spares: 4
    compression: none
    memtable: 16
    cache: 16
    block: 32
network: {connection_timeout: 4800ms, link: {latency: {low: 37ms}}}
disk:
  sync_latency: {low: 30ms}
  write_latency: {low: 5600ns}
  read_latency: {low: 100us}
  unsynced: lost
clients:
  - {name: a, count: 4, key_prefix: "en:", keys: 20, context: fresh}
  - {name: b, count: 3, key_prefix: "en:", keys: 20, context: last}
operations:
  - {at: 390ms, client: a4, node: n2, put: "en:3", size: 12800}
  - {at: 8143920853ns, client: b3, node: n2, put: "en:16", size: 12800}
  - {at: 10704595472ns, client: a4, node: n3, delete: "en:3"}
  - {at: 19152916570ns, client: a1, node: n2, delete: "en:3"}
  - {at: 19168401691ns, client: b2, node: n2, put: "en:3", size: 12800}
  - {at: 34121717615ns, client: a3, node: n3, put: "en:3", size: 12800}
  - {at: 45012342627ns, client: a4, node: n3, put: "en:3", size: 12800}
faults:
  - {at: 724682534ns, kind: disk_snapshot, nodes: n3, for: 3131054693ns}
  - {at: 3855939737ns, kind: clock_step, nodes: "n1 n2 n3", by: -59000000ms}
  - at: 19258930025ns
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "en:1"
          n: 3
          r: 1
          w: 2
          dw: 0
          pr: 1
          pw: 1
          sloppy: true
          strict: false
  - {at: 31366742532ns, kind: disk_rollback, nodes: "n2 n3", for: 48837685ns}
  - {at: 31407242056ns, kind: crash, nodes: n1, for: 8159788065ns, how: power}
  - at: 31410339089ns
    kind: link
    from: "n1 n2 n3"
    to: n1
    for: 478847217ns
    link: {latency: {low: 1ms, high: 100ms}}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: writes_lost_excused, at_least: 1}
