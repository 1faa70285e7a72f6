# Made by dunlin-sim shrink from scenarios/drawn/drawn_moves.yaml, seed 264. It failed by
# availability: a write of d:0 through n1, begun at 2.340000 s, failed although nothing had been
# wrong for 2.340 s: -INDOUBT the write may or may not have happened: too few replicas acknowledged
# the write in time
# proof: engine/node/coordinator/coordinator_events.c
# - quorum_shrink(quorum);
# + quorum->w = quorum->n;
name: wish_above_new_n
duration: 2331ms
converge_within: 120s
cluster:
  nodes: 3
  founders: 3
  keyspace: {sloppy: false, strict: false, n: 3, r: 1, w: 3, dw: 0}
  partitions: 1
  request_timeout: 482ms
  gossip_interval: 56ms
  suspect_after: 766ms
  dead_after: 736ms
  handoff_interval: 124ms
  anti_entropy_interval: 921ms
  read_repair: false
  store: {sync: interval, sync_interval: 500ms}
network: {link: {latency: {low: 5ms}}}
clients:
  - {name: durable, count: 1, key_prefix: "d:", context: none, request: {dw: 3}}
operations:
  - {at: 2330ms, client: durable1, put: "d:0"}
faults:
  - {at: 2280ms, kind: keyspaces, cluster: {keyspace: {n: 2, r: 1, w: 2}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
