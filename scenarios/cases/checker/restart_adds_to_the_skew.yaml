# A restarted node's timestamps ran ahead of every wall clock by its margin, which the oracles did
# not count as skew.
# proof: harness/judge/truth/truth_clocks.c
# - with_margin(clocks->leads[node])
# + clocks->leads[node]
name: restart_adds_to_the_skew
seed_offset: 827584
duration: 963ms
converge_within: 4m
cluster:
  checks_strict: false
  nodes: 5
  node_settings:
    - {nodes: n3, clock: {offset: -11s}}
    - {nodes: n4, clock: {offset: -22s}}
    - {nodes: n5, clock: {offset: -33s}}
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n1, clock: {offset: 33s}}
  keyspace:
    n: {east: 1, west: 3}
    r: local
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: true
  partitions: 2
  vnodes: 16
  request_timeout: 270ms
  gossip_interval: 170ms
  suspect_after: 1900ms
  dead_after: 1500ms
  hedge_after: 1700us
  handoff_interval: 53ms
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 380ms
  store: {sync: always, sync_interval: 22ms, log_segment: 16KiB, block: 1KiB}
  clock: {offset: 1s, drift_per_million: 500}
  founders: 5
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 2ms, high: 12ms}}}
  connection_timeout: 56s
  link: {latency: {low: 30ms}}
disk:
  sector: 64
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "oc:", context: last, request: {w: 1}}
operations:
  - {at: 500ms, client: a1, put: "oc:4"}
  - {at: 860ms, client: a1, put: "oc:4"}
faults:
  - {at: 300ms, kind: link, from: a1, to: all, link: {latency: 30ms}}
  - {at: 680ms, kind: crash, nodes: "n1 n3", for: 20ms, how: kill}
  - {at: 700ms, kind: partition, for: 100ms, groups: ["n1 n2", "n3 n4 n5"], one_way: true}
  - {at: 744ms, kind: audit, operation: set}
  - {at: 774ms, kind: restore, nodes: n3, for: 10ms}
  - {at: 800ms, kind: audit}
  - {at: 850ms, kind: audit}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
