# `status` need not show a link that a change of the secret has only just closed.
# proof: harness/faults/injector_secrets.c
# - note_step(injector, node); injector->history
# + (void)note_step; injector->history
name: status_lags_two_secret_changes
duration: 2002ms
converge_within: 191400ms
seed_offset: 416823
cluster:
  checks_strict: false
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 1
  vnodes: 16
  request_timeout: 270ms
  gossip_interval: 140ms
  suspect_after: 200ms
  dead_after: 1500ms
  reconnect_after: 180ms
  hedge_after: 2ms
  handoff_interval: 130ms
  anti_entropy_interval: 190ms
  read_repair: false
  restart_after_halt: 1100ms
  store: {sync: always, sync_interval: 28ms, log_segment: 16KiB, memtable: 16KiB, cache: 128KiB}
  node_settings:
    - {nodes: n2, clock: {offset: 2m}}
network: {connection_timeout: 930ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: b, count: 1, key_prefix: "fr:"}
operations:
  - {at: 2s, client: b1, set: "fr:57"}
faults:
  - {at: 100ms, kind: change_secret, nodes: n2}
  - {at: 2s, kind: change_secret, nodes: "n1 n2"}
expect: {sample_every: 65ms, activity: off, marks: [write_unavailable]}
