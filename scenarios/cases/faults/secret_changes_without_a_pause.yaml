# n2 drops the old secret in the instant in which n1 gets the new one, so a request may fail.
# proof: harness/faults/injector_secrets.c
# - note_step(injector, node); injector->history
# + (void)note_step; injector->history
name: secret_changes_without_a_pause
duration: 2100200us
converge_within: 570s
seed_offset: 219224
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 2
  vnodes: 16
  request_timeout: 200ms
  gossip_interval: 99ms
  suspect_after: 260ms
  dead_after: 200ms
  hedge_after: 24ms
  handoff_interval: 6500ms
  anti_entropy_interval: 190ms
  read_repair: false
  restart_after_halt: 160ms
  store: {sync: never, sync_interval: 110ms, log_segment: 64KiB}
  limits: {hints: 256}
  reconnect_after: 39ms
  node_settings:
    - {nodes: n1, clock: {offset: -2s}}
network: {connection_timeout: 1900ms, link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: eraser, count: 1, key_prefix: eraser}
operations:
  - {at: 2100ms, client: eraser1, remove: eraser3}
faults:
  - {at: 300ms, kind: change_secret, nodes: n2}
  - {at: 2100ms, kind: change_secret, nodes: "n1 n2"}
expect: {activity: off, marks: [write_unavailable]}
