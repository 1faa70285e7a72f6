# n4 refuses a read for its older map. The coordinator gets yet another map before it asks again,
# and must give n4 that one too (availability).
name: map_changes_between_two_refusals
duration: 4242090us
converge_within: 198600ms
seed_offset: 848133
cluster:
  nodes: 5
  keyspace:
    n: 2
    r: 1
    w: 2
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
    siblings: winner
  keyspaces:
    - name: second
      prefix: "wt:1"
      n: 2
      r: 1
      w: 2
      dw: 2
      pr: 1
      pw: 0
      sloppy: false
      strict: true
      atomicity: best_effort
      siblings: error
  partitions: 4
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 86ms
  suspect_after: 280ms
  dead_after: 530ms
  handoff_interval: 310ms
  anti_entropy_interval: 220ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 230ms
  store: {sync: always, sync_interval: 830ms, log_segment: 16KiB, table: 8KiB, cache: 16KiB}
  limits: {row_cache: 30}
  node_settings:
    - {nodes: n1, clock: {offset: 2800ms}}
  founders: 3
network: {connection_timeout: 480ms, link: {latency: {low: 7900us}}}
disk: {write_latency: {low: 3700us}, unsynced: lost}
clients:
  - {name: a, count: 6, key_prefix: "wt:", keys: 20, context: fresh}
  - {name: b, count: 6, key_prefix: "wt:", keys: 20, context: last, request: {r: 2, w: 2}}
  - {name: flow, count: 3, key_prefix: "wt:1f", keys: 100}
operations:
  - {at: 45ms, client: b5, node: n1, setxx: "wt:5", size: 100}
  - {at: 83389884ns, client: a6, node: n2, setnx: "wt:8", size: 100, ttl: 14ms}
  - {at: 94618386ns, client: a3, node: n2, setxx: "wt:16", size: 100, ttl: 7ms}
  - {at: 137353us, client: b3, node: n2, expire: "wt:13", ttl: 47ms, expire_if: nx}
faults:
  - {at: 4600us, kind: replace, from: n1, to: n5}
  - {at: 49680us, kind: leave, nodes: n2}
  - {at: 60680us, kind: join, nodes: n4}
  - {at: 108380us, kind: reweigh, nodes: n3}
  - {at: 2280010us, kind: audit, operation: incr}
  - {at: 2294010us, kind: reweigh, nodes: n3}
  - {at: 2339078us, kind: audit}
expect:
  progress_suffices: true
  activity: off
  marks: [sender_has_newer_map, phase_over]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
