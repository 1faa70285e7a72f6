# Two nodes keep a delete through a restore only as their checkpoints' watermark. Their disks are
# emptied later, and that is when the delete is lost.
# proof: harness/judge/ledger/ledger_losses.c
# - && collected->at >= fate->spares
name: value_returns_after_three_restores
duration: 37804446029ns
converge_within: 246s
seed_offset: 922203
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 1
  vnodes: 16
  request_timeout: 55ms
  gossip_interval: 100ms
  suspect_after: 760ms
  dead_after: 1500ms
  handoff_interval: 1100ms
  anti_entropy_interval: 390ms
  read_repair: false
  restart_after_halt: 110ms
  store:
    sync: always
    sync_interval: 864ms
    log_segment: 16KiB
    compression: none
    memtable: 128
    cache: 128
    block: 128
  node_settings:
    - {nodes: n2, step_cost: {low: 5us, high: 660us}}
network: {connection_timeout: 2600ms, link: {latency: {low: 300us}}}
disk:
  sector: 64
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
  sync_latency: {low: 12400us}
clients:
  - {name: a, count: 3, timeout: 100ms, key_prefix: "zm:", keys: 200, context: fresh}
  - {name: b, count: 3, key_prefix: "zm:", keys: 200, context: last, request: {r: 1}}
  - {name: flow, count: 3, key_prefix: "zm:f", keys: 60}
operations:
  - {at: 647495635ns, client: a1, node: n2, put: "zm:2", size: 25600}
  - {at: 1270522701ns, client: a2, node: n1, set: "zm:2", size: 25600}
  - {at: 6910044463ns, client: a3, node: n3, delete: "zm:2"}
faults:
  - {at: 700651888ns, kind: checkpoint, nodes: "n1 n2 n3"}
  - {at: 12819115240ns, kind: checkpoint, nodes: "n2 n3"}
  - at: 20103169468ns
    kind: settings
    nodes: "n1 n3"
    for: 9091531558ns
    how: power
    cluster: {store: {sync: always, memtable: 8KiB, compression: none}}
  - {at: 20348169469ns, kind: restore, nodes: "n1 n2 n3", for: 2091818ns}
  - {at: 29187628715ns, kind: disk_wipe, nodes: n3, for: 6501373ns}
  - {at: 29209096027ns, kind: disk_wipe, nodes: n2, for: 127500001ns}
expect: {activity: off, marks: [tree_fetched_whole, loss_accepted]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
