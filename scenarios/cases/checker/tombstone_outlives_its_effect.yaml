# Two deletes are under way, so the first tombstone counts for both. The power takes the second one,
# which was not synced, and the value comes back. The synced tombstone has not been lost by that.
# proof: harness/judge/ledger/ledger_losses.c
# - keeps_dot ? was->copy_sequence :
name: tombstone_outlives_its_effect
seed_offset: 520254
duration: 480ms
converge_within: 209400ms
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 1
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 40ms
  suspect_after: 280ms
  dead_after: 380ms
  reconnect_after: 17ms
  hedge_after: 39ms
  handoff_interval: 490ms
  anti_entropy_interval: 420ms
  read_repair: true
  ask_all: true
  restart_after_halt: 260ms
  store:
    sync: never
    sync_interval: 480ms
    log_segment: 16KiB
    table: 16KiB
    memtable: 64
    block: 32
    cache: 32
    compression: none
  limits: {hints: 256, repair_rate: 1MiB, inline_value: 64}
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: n1, clock: {offset: 7300ms}}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network: {connection_timeout: 500ms, link: {latency: {low: 3200us}}, host_bandwidth: 0}
disk: {read_latency: {low: 63ms}, unsynced: lost}
clients:
  - {name: a, count: 1, timeout: 37ms, key_prefix: "ps:", keys: 12, context: last}
  - {name: b, count: 2, key_prefix: "ps:", keys: 12, context: last}
operations:
  - {at: 30ms, client: b2, node: n3, put: "ps:5", size: 800}
  - {at: 100ms, client: b1, node: n1, read: "ps:5"}
  - {at: 350ms, client: a1, node: n1, put: "ps:11", size: 800}
  - {at: 370ms, client: b2, node: n3, delete: "ps:5"}
  - {at: 400ms, client: a1, node: n1, delete: "ps:5"}
faults:
  - {at: 460ms, kind: crash, nodes: "n1 n2 n3", for: 20ms, how: power}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
