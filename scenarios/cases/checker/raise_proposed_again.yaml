# A node had heard that the version had risen, but lacked that map. Its proposal to raise it again
# was called premature.
# proof: harness/judge/claims/decisions_map.c
# - && version > decisions->version
# unit test: claims_test
name: raise_proposed_again
duration: 1654400us
converge_within: 209400ms
seed_offset: 581367
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, dw: 2, pr: 0, pw: 0, sloppy: false, strict: true}
  keyspaces:
    - name: second
      prefix: "qg:1"
      n: 3
      r: 1
      w: 2
      dw: 0
      pr: 0
      pw: 1
      sloppy: true
      strict: false
      atomicity: best_effort
      siblings: winner
  partitions: 1
  vnodes: 16
  request_timeout: 250ms
  gossip_interval: 83ms
  suspect_after: 210ms
  dead_after: 910ms
  reconnect_after: 440ms
  hedge_after: 4200us
  handoff_interval: 490ms
  anti_entropy_interval: 310ms
  read_repair: false
  restart_after_halt: 350ms
  store:
    sync: interval
    sync_interval: 63ms
    log_segment: 16KiB
    memtable: 1024
    cache: 8192
    block: 8192
    compression: none
  node_settings:
    - {nodes: n1, step_cost: {low: 5us, high: 140us}}
    - {nodes: n1, old_program: true}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network:
  connection_timeout: 1700ms
  link: {latency: {kind: pareto, low: 630us, high: 500ms}}
  host_bandwidth: 0
disk:
  sync_latency: {low: 8800us}
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 6}
  - {name: b, count: 6}
  - {name: flow, count: 4, key_prefix: "qg:f"}
operations:
  - {at: 100ms, client: flow1, merge: "qg:f0"}
faults:
  - {at: 300ms, kind: keyspaces, cluster: {}}
  - {at: 560ms, kind: upgrade, nodes: "n1 n2", for: 10ms}
  - {at: 1003ms, kind: stop, nodes: n1, for: 150ms}
  - {at: 1s, kind: audit}
  - {at: 1150ms, kind: raise_version}
  - {at: 1150ms, kind: upgrade, nodes: n3, for: 400ms}
  - {at: 1651500us, kind: stop, nodes: n3, for: 2ms}
expect: {activity: off}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
