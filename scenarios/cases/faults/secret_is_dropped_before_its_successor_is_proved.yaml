# Both steps of a change of the secret come at once, so the links close. A distant node is not back
# in time for a write that needs it.
# proof: harness/faults/injector_secrets.c
# - note_step(injector, node); injector->history
# + (void)note_step; injector->history
name: secret_is_dropped_before_its_successor_is_proved
duration: 4010ms
converge_within: 282s
seed_offset: 269864
cluster:
  forms_first: false
  nodes: 3
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n2", datacentre: east}
  keyspace:
    n: 3
    r: 1
    w: 3
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 325ms
  suspect_after: 1150ms
  dead_after: 1950ms
  hedge_after: 330ms
  handoff_interval: 1350ms
  anti_entropy_interval: 1700ms
  read_repair: false
  restart_after_halt: 1100ms
  store:
    sync: always
    sync_interval: 4250ms
    log_segment: 16KiB
    table: 1KiB
    memtable: 1KiB
    block: 128
    cache: 16KiB
  limits: {row_cache: 30}
  scripts: false
  reconnect_after: 375ms
  auto_commit_after: 700ms
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 135ms}}}
  connection_timeout: 9s
  link: {latency: {low: 300us}}
disk:
  unsynced: drawn
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  read_latency: {low: 100us}
clients:
  - {name: side, count: 1, key_prefix: side}
operations:
  - {at: 4s, client: side1, set: side72}
faults:
  - {at: 3s, kind: change_secret, nodes: "n1 n2 n3"}
  - {at: 3s, kind: change_secret, nodes: "n1 n2 n3"}
expect: {activity: off, marks: [write_unavailable]}
