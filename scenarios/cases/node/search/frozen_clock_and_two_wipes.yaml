# n1 loses its disk twice while its clock is frozen, and so has the same incarnation twice. n2 must
# not count its sessions with the first of these directories.
# proof: engine/node/peer_dispatch.c
# - former != 0 && former != peer->directory
# + false
name: frozen_clock_and_two_wipes
seed_offset: 716286
duration: 4475ms
converge_within: 255600ms
cluster:
  checks_strict: false
  nodes: 3
  keyspace:
    n: 3
    r: 2
    w: 2
    dw: 2
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
  keyspaces:
    - name: second
      prefix: "pn:1"
      n: 3
      r: 2
      w: 2
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: true
      atomicity: best_effort
  partitions: 16
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 160ms
  suspect_after: 460ms
  dead_after: 1100ms
  reconnect_after: 22ms
  hedge_after: 112ms
  handoff_interval: 740ms
  anti_entropy_interval: 1260ms
  read_repair: true
  restart_after_halt: 200ms
  store:
    sync: interval
    sync_interval: 2200ms
    log_segment: 64KiB
    table: 4KiB
    memtable: 2KiB
    block: 512
    cache: 1KiB
  node_settings:
    - {nodes: n1, clock: {offset: 740ms}}
  founders: 3
network: {connection_timeout: 700ms, link: {latency: {low: 4950us}}}
disk: {read_latency: {low: 200us, high: 4200us}, unsynced: lost, sync_latency: {low: 1ms}}
clients:
  - {name: b, count: 1, key_prefix: "pn:"}
operations:
  - {at: 1900ms, client: b1, remove: "pn:3"}
faults:
  - {at: 1600ms, kind: clock_freeze, nodes: n1, for: 2900ms}
  - {at: 1800ms, kind: disk_wipe, nodes: n1, for: 100ms}
  - {at: 3023ms, kind: disk_wipe, nodes: n1, for: 540ms}
expect:
  progress_suffices: true
  activity: off
  marks: [gc_promise_recalled, earlier_disk_heard_of]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
