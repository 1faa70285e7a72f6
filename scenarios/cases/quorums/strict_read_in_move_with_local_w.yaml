# With `w: local`, a strict read of a moving key answered without writing back: it took r + w for
# too few, because n counted the replicas of both placements.
# proof: engine/node/core/quorum.c
# - quorum->r + config->w > config->n
# + false
name: strict_read_in_move_with_local_w
seed_offset: 492654
duration: 1210ms
converge_within: 6m
cluster:
  checks_strict: false
  nodes: 7
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 1, west: 1}
    r: 2
    w: local
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: true
  partitions: 4
  vnodes: 1
  request_timeout: 300ms
  gossip_interval: 160ms
  suspect_after: 280ms
  dead_after: 760ms
  reconnect_after: 450ms
  hedge_after: 9ms
  handoff_interval: 3s
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 350ms
  store: {sync: interval, sync_interval: 33ms, log_segment: 16KiB}
  founders: 4
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 2ms, high: 17ms}}}
  connection_timeout: 1100ms
  link:
    messages:
      - kinds: "put put_reply write write_reply read read_reply"
        latency: {kind: exponential, mean: 35ms}
disk: {unsynced: lost, sync_latency: {low: 28ms}, read_latency: {low: 320us}}
clients:
  - {name: flow, count: 1, key_prefix: "ly:f", keys: 200}
operations:
  - {at: 200ms, client: flow1, node: n1, set: "ly:f38", size: 16}
faults:
  - {at: 10ms, kind: join, nodes: n5}
  - {at: 10ms, kind: replace, from: n3, to: n6}
  - {at: 200ms, kind: audit, operation: remove}
  - {at: 1050ms, kind: audit, operation: set}
  - {at: 1200ms, kind: audit}
expect: {sample_every: 23ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
# release: 0.3.0+2824ae331c2d
