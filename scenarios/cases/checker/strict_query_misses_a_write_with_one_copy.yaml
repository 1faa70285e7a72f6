# A DSET asks for one copy where the strict keyspace has r = 1 and w = 2. The next SET asks only the
# other replica for the greatest timestamp, and its clock is behind, so it may lose. The order is
# promised only where the query must meet the earlier write.
# proof: harness/judge/truth/causality.c
# - replicas_heard(history, later)
# + later->copies
name: strict_query_misses_a_write_with_one_copy
duration: 32ms
converge_within: 191400ms
seed_offset: 867107
cluster:
  checks_strict: false
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 8
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 54ms
  suspect_after: 360ms
  dead_after: 350ms
  reconnect_after: 430ms
  hedge_after: 93ms
  handoff_interval: 110ms
  anti_entropy_interval: 190ms
  read_repair: false
  restart_after_halt: 190ms
  store: {sync: interval, sync_interval: 230ms, log_segment: 64KiB, memtable: 8KiB}
  node_settings:
    - {nodes: n1, clock: {offset: -25h}}
network: {connection_timeout: 61s, link: {latency: {low: 300us}}}
clients:
  - {name: a, count: 1, key_prefix: "ra:", request: {w: 1}}
operations:
  - {at: 30ms, client: a1, node: n2, put: "ra:3"}
  - {at: 30ms, client: a1, set: "ra:3"}
faults:
  - {at: 30ms, kind: link, from: n2, to: "n1 n2", for: 10ms, link: {bandwidth: 16KiB}}
expect: {activity: off}
disk: {write_latency: {low: 50us}, sync_latency: {low: 1ms}, read_latency: {low: 100us}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
