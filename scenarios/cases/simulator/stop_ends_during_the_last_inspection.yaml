# Two nodes finish a slow stop while the harness asks the replicas for their contents. The stop
# must be timed to that moment, and the nodes be started again.
# proof: harness/run/run_converge.c
# - injector_watch(run->injector); } uint32_t key;
# + } uint32_t key;
name: stop_ends_during_the_last_inspection
duration: 17ms
converge_within: 1s
seed_offset: 921402
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false, siblings: error}
  partitions: 1
  vnodes: 1
  request_timeout: 330ms
  gossip_interval: 180ms
  suspect_after: 380ms
  dead_after: 210ms
  handoff_interval: 71ms
  anti_entropy_interval: 0
  read_repair: false
  restart_after_halt: 110ms
  store: {sync: always, sync_interval: 23ms, log_segment: 16KiB}
  node_settings:
    - {nodes: n3, clock: {offset: -2m}}
network: {connection_timeout: 2700ms, link: {latency: {low: 300us}}}
clients:
  - {name: b, count: 1, key_prefix: "kw:", keys: 200}
operations:
  - {at: 10ms, client: b1, put: "kw:123"}
faults:
  - {at: 10ms, kind: disk, nodes: "n1 n2 n3", for: 10ms, disk: {sync_latency: {low: 2400ms}}}
  - {at: 12ms, kind: stop, nodes: "n1 n3", for: 1ms}
expect: {sample_every: 48ms, convergence: off, activity: off}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
