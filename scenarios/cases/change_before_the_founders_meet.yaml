# A change that was proposed before the founders knew their version was chosen afterwards. Its map
# had the oldest version, and so turned the linearizable keyspace into a strict one.
# proof: engine/node/shape/cluster_version.c
# - if (would_drop_consensus(node))
# + if (false)
name: change_before_the_founders_meet
edition: 2
duration: 9903ms
converge_within: 285s
seed_offset: 463471
spelling: sets
cluster:
  scripts: true
  nodes: 3
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 1
  vnodes: 4
  request_timeout: 250ms
  gossip_interval: 425ms
  suspect_after: 950ms
  dead_after: 1950ms
  hedge_after: 0
  handoff_interval: 1700ms
  anti_entropy_interval: 1750ms
  read_repair: true
  scan: cluster
  restart_after_halt: 900ms
  store:
    sync: never
    sync_interval: 550ms
    log_segment: 64KiB
    memtable: 2KiB
    table: 16KiB
    block: 256
    cache: 16KiB
  node_settings:
    - {nodes: n2, clock: {offset: -100ms}}
  reconnect_after: 95ms
  founders: 2
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 7500ms, link: {latency: {low: 27500us}}, host_bandwidth: 0}
disk:
  unsynced: lost
  after_sync_error: forgets
  sync_latency: {low: 195ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: b, count: 1, key_prefix: "us:"}
operations:
  - {at: 9900ms, client: b1, delifeq: "us:3"}
faults:
  - {at: 100ms, kind: reweigh, nodes: "n1 n2 n3"}
expect: {activity: off}
