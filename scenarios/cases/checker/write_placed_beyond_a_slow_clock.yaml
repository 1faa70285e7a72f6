# The clock of n3 is 400 days behind, so it does not follow the timestamp after which it repeats its
# first write. Its second write goes to the other replica alone, and may lose:
# docs/internals/causality.md promises no order here. One of the two must stay.
# proof: harness/judge/truth/causality.c
# - lead <= day &&
name: write_placed_beyond_a_slow_clock
duration: 386494865ns
converge_within: 1s
seed_offset: 778806
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 2, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: true}
  partitions: 8
  vnodes: 16
  placement: ring
  request_timeout: 80ms
  gossip_interval: 100ms
  suspect_after: 2700ms
  dead_after: 650ms
  reconnect_after: 160ms
  hedge_after: 3700us
  handoff_interval: 0
  anti_entropy_interval: 3500ms
  read_repair: false
  restart_after_halt: 1200ms
  store:
    sync: always
    sync_interval: 43ms
    log_segment: 16KiB
    memtable: 256
    table: 32KiB
    cache: 2048
    block: 2048
  node_settings:
    - {nodes: n2, clock: {offset: -11s}}
    - {nodes: n3, clock: {offset: "-400 days"}}
network: {connection_timeout: 5700ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 6, key_prefix: "wx:", keys: 200, context: fresh}
  - {name: b, count: 6, key_prefix: "wx:", keys: 200, context: last}
operations:
  - {at: 194190us, client: a5, node: n2, set: "wx:182", size: 4096}
  - {at: 326828508ns, client: b6, node: n3, set: "wx:182", size: 100}
  - {at: 384124865ns, client: a1, node: n3, set: "wx:182", size: 100}
faults:
  - {at: 138490us, kind: cut, from: "n2 n3", to: n2}
  - at: 173900us
    kind: link
    from: "n2 n1"
    to: "n3 n2 n1"
    for: 94893896ns
    link: {bandwidth: 16KiB}
  - {at: 268693896ns, kind: cut, from: n3, to: n1}
expect: {convergence: off, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
