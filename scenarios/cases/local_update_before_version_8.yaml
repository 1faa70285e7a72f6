# Below version 8, a data centre that loses its last replica refuses local updates: release 0.3
# would not wait for all replicas.
# proof: harness/judge/oracles/reachable_quorum.c
# - place->has_old_version && place->moves
# + false
name: local_update_before_version_8
edition: 2
duration: 1201ms
converge_within: 195600ms
seed_offset: 447206
cluster:
  nodes: 2
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: n1, datacentre: east}
    - {nodes: n1, old_program: true, old_version: 7}
  keyspace:
    n: {east: 1, west: 1}
    r: each
    w: local
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
    siblings: winner
  keyspaces:
    - name: second
      prefix: "jp:1"
      n: {east: 1, west: 1}
      r: all
      w: each
      dw: 1
      pr: 0
      pw: 0
      sloppy: false
      strict: false
      atomicity: best_effort
  partitions: 8
  vnodes: 16
  request_timeout: 690ms
  gossip_interval: 130ms
  suspect_after: 370ms
  dead_after: 800ms
  reconnect_after: 140ms
  handoff_interval: 260ms
  anti_entropy_interval: 250ms
  read_repair: false
  ask_all: true
  restart_after_halt: 150ms
  store:
    sync: interval
    sync_interval: 570ms
    log_segment: 16KiB
    table: 32KiB
    cache: 16KiB
    memtable: 8KiB
  work_cost: {entry: 3us, kibibyte: 3700ns, socket: 0}
  flow_control: true
  step_cost: 5us
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 12s, link: {latency: {low: 300us}}, host_bandwidth: 0}
disk:
  after_sync_error: forgets
  bandwidth: 16MiB
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 1, key_prefix: "jp:"}
operations:
  - {at: 100ms, client: a1, put: "jp:0"}
faults:
  - at: 100ms
    kind: keyspaces
    cluster:
      keyspace:
        n: 1
        r: 1
        w: 1
        dw: 1
        pr: 0
        pw: 1
        sloppy: false
        strict: true
        atomicity: best_effort
        siblings: error
  - {at: 1200ms, kind: audit}
  - {at: 1200ms, kind: audit, operation: incr}
expect: {sample_every: 120ms, longest_step: 26800us, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
