# A partition changes hands while the last inspection asks its replicas. Only the new replica has
# the write by then, so the inspection must begin again.
# proof: harness/run/run_converge.c
# - if (run->history->newest_map == map)
# + if (true)
name: move_ends_during_last_inspection
seed_offset: 483811
duration: 4110ms
converge_within: 1s
cluster:
  nodes: 3
  keyspace:
    n: 2
    r: 2
    w: 2
    dw: 0
    pr: 0
    pw: 1
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 2
  vnodes: 4
  request_timeout: 240ms
  gossip_interval: 120ms
  suspect_after: 230ms
  dead_after: 650ms
  reconnect_after: 10ms
  handoff_interval: 3s
  anti_entropy_interval: 0
  read_repair: false
  restart_after_halt: 1200ms
  store:
    sync: interval
    sync_interval: 200ms
    log_segment: 64KiB
    compression: none
    memtable: 1024
    cache: 1024
    block: 1024
  auto_commit_after: 1ms
  founders: 2
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network:
  connection_timeout: 9600ms
  link: {segment: 256, latency: {low: 220us}}
  host_bandwidth: 0
disk: {sync_latency: {low: 500us, high: 13ms}, unsynced: lost}
clients:
  - {name: a, count: 1, key_prefix: "zr:"}
operations:
  - {at: 100ms, client: a1, put: "zr:37"}
faults:
  - {at: 174ms, kind: arrive, nodes: n3}
  - {at: 190ms, kind: upgrade, nodes: "n1 n2 n3", for: 20ms}
  - {at: 200ms, kind: crash, nodes: n1, for: 1400ms, how: power}
  - {at: 200ms, kind: crash, nodes: n2, for: 100ms, how: power}
expect:
  sample_every: 66ms
  convergence: off
  activity: off
  marks: [partition_dropped]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
