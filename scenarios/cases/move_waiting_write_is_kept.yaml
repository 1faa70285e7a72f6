# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 710087578. It failed by
# replica_monotone: n2 held #3 of k{a}0, and holds neither it nor what superseded it any more, but
# nothing
name: move_waiting_write_is_kept
seed_offset: 710087577
duration: 7086ms
converge_within: 180s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 3, w: 1, pr: 2, pw: 1, sloppy: true, strict: true, siblings: error}
  keyspaces: []
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "random:3", datacentre: east}
    - {nodes: "random:2", rack: r2}
  partitions: 8
  vnodes: 57
  request_timeout: 607ms
  hedge_after: 62ms
  gossip_interval: 52ms
  suspect_after: 1887ms
  dead_after: 242ms
  reconnect_after: 193ms
  handoff_interval: 649ms
  anti_entropy_interval: 2294ms
  read_repair: false
  ask_all: true
  store:
    sync: never
    sync_interval: 333ms
    memtable: 16KiB
    cache: 128KiB
    table: 8KiB
    log_segment: 1MiB
    log_spares: 0
    filter_bits_per_key: 0
    compression: lz4
  limits: {hints: 64KiB}
network:
  connection_timeout: 664ms
  link:
    messages:
      - {kinds: "write read_reply", latency: {kind: exponential, mean: 45ms}}
    bandwidth: 4MiB
    stall: {low: 1ms, high: 761ms}
    segment: 2242B
disk:
  read_latency: {low: 50us, high: 12ms}
  sync_latency: {low: 500us, high: 27ms}
  after_sync_error: forgets
clients:
  - {name: client, count: 3, key_prefix: "k{a}", keys: 1, context: last}
operations:
  - {at: 2400ms, client: client2, node: n1, put: "k{a}0"}
  - {at: 3426ms, client: client2, node: n1, put: "k{a}0"}
  - {at: 4688ms, client: client1, set: "k{a}0", size: 3462}
  - {at: 6500ms, client: client1, put: "k{a}0", size: 3135}
  - {at: 6621ms, client: client1, put: "k{a}0", size: 1940}
faults:
  - at: 600ms
    kind: link
    from: n3
    to: "n1 n2 n3 n4"
    for: 4700ms
    link: {latency: {low: 1ms, high: 553ms}}
  - {at: 500ms, kind: reweigh, nodes: "n3 n4"}
expect: {activity: measured}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
