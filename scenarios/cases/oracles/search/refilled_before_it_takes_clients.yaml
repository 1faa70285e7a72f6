# n2 is refilled while it still waits for a paused node. The next lost disk is then the only one.
# proof: harness/run/watch/run_uptime.c
# - if (node_phase(node) == NODE_SERVING) truth_note
# + if (serves) truth_note
name: refilled_before_it_takes_clients
duration: 579ms
converge_within: 324s
seed_offset: 909378
cluster:
  forms_first: false
  nodes: 5
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 1
  vnodes: 4
  placement: ring
  request_timeout: 210ms
  gossip_interval: 140ms
  suspect_after: 220ms
  dead_after: 2s
  reconnect_after: 270ms
  handoff_interval: 640ms
  anti_entropy_interval: 2400ms
  read_repair: true
  restart_after_halt: 590ms
  store:
    sync: never
    sync_interval: 60ms
    log_segment: 16KiB
    memtable: 1024
    compression: none
    cache: 8192
    block: 8192
  limits: {row_cache: 30, peer_output: 67108864}
  work_cost: {entry: 1500ns, kibibyte: 2600ns}
network: {connection_timeout: 62s, link: {latency: {low: 300us}}}
disk:
  sector: 4KiB
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: flow, count: 1, key_prefix: "mr:f"}
operations:
  - {at: 550ms, client: flow1, cas: "mr:f0"}
faults:
  - {at: 500ms, kind: pause, nodes: n3, for: 100ms}
  - {at: 520ms, kind: disk_wipe, nodes: n2, for: 10ms}
  - {at: 550ms, kind: disk_wipe, nodes: "n3 n5", for: 10ms}
expect:
  longest_step: 16400us
  activity: off
  marks: [session_repaired, tree_fetched_whole, link_replaced]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
