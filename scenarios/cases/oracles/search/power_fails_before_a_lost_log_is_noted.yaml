# Both logs are gone, and the power fails during the next start. That takes the unsynced receipts,
# which alone showed the loss, so no report is due.
# proof: harness/run/watch/run_truth.c
# - if (!run->disks[host].has_served && fate->has_lost_power && fate->may_lose_silently)
# + if (false)
name: power_fails_before_a_lost_log_is_noted
seed_offset: 492597
duration: 560ms
converge_within: 189s
cluster:
  forms_first: false
  nodes: 2
  keyspace:
    n: 2
    r: 1
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 4
  placement: ring
  request_timeout: 200ms
  gossip_interval: 86ms
  suspect_after: 170ms
  dead_after: 200ms
  reconnect_after: 30ms
  hedge_after: 0
  handoff_interval: 150ms
  anti_entropy_interval: 110ms
  read_repair: false
  restart_after_halt: 63ms
  store:
    sync: interval
    sync_interval: 86ms
    log_segment: 64KiB
    memtable: 64
    table: 32KiB
    compression: none
    cache: 4096
    block: 4096
  node_settings:
    - {nodes: all, old_program: true}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 2300ms, link: {latency: {low: 300us}}, host_bandwidth: 0}
disk:
  sector: 64
  read_latency: {low: 1150us}
  sync_latency: {low: 1ms}
  unsynced: lost
  write_latency: {low: 50us}
clients:
  - {name: a, count: 1, key_prefix: "ze:"}
operations:
  - {at: 100ms, client: a1, set: "ze:52"}
faults:
  - {at: 14100us, kind: upgrade, nodes: "n1 n2", for: 15000us}
  - {at: 554ms, kind: log_missing, nodes: "n1 n2", for: 1ms}
  - {at: 558ms, kind: crash, nodes: "n1 n2", for: 2300us, how: power}
expect: {activity: off, marks: [compaction_installed, compaction_installing, drain_begun]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
