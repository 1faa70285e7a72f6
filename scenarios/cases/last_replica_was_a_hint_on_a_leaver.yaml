# Two of three nodes leave. The one that stays would get a write only as a hint on a leaver, which
# dies and is skipped. So that write must not be acknowledged.
name: last_replica_was_a_hint_on_a_leaver
duration: 3220ms
converge_within: 306s
seed_offset: 908634
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false, siblings: winner}
  partitions: 2
  vnodes: 4
  request_timeout: 300ms
  gossip_interval: 110ms
  suspect_after: 360ms
  dead_after: 820ms
  hedge_after: 12ms
  handoff_interval: 2100ms
  anti_entropy_interval: 1s
  read_repair: false
  scan: cluster
  restart_after_halt: 1400ms
  store:
    sync: always
    sync_interval: 770ms
    log_segment: 16KiB
    compression: none
    memtable: 4096
    cache: 4096
    block: 4096
  node_settings:
    - {nodes: n2, step_cost: {low: 5us, high: 1200us}}
  founders: 2
network: {connection_timeout: 45s, link: {latency: {low: 2960us}}}
disk:
  sync_latency: {low: 1900us}
  read_latency: {low: 3400us}
  unsynced: lost
  write_latency: {low: 50us}
clients:
  - {name: a, count: 1, key_prefix: "oj:"}
  - {name: b, count: 1}
operations:
  - {at: 2180ms, client: a1, remove: "oj:18"}
faults:
  - {at: 10ms, kind: leave, nodes: "n1 n2"}
  - {at: 300ms, kind: join, nodes: n3}
  - {at: 400ms, kind: leave, nodes: n2}
  - {at: 600ms, kind: audit}
  - at: 570ms
    kind: crash
    nodes: marked
    for: 10ms
    how: kill
    when: {mark: sender_has_older_map}
  - {at: 570ms, kind: leave, nodes: n3}
  - {at: 2200ms, kind: crash, nodes: n3, for: 1s, how: power, when: {mark: hint_delivery_refused}}
expect: {activity: off}
reaches:
  - {figure: writes_in_doubt, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
