# As strict_read_of_an_unsynced_write, with a causal write and W = 1: a strict read must not return
# a write that a power loss can still take from both replicas (regular_reads).
# proof: case strict_read_of_an_unsynced_write
name: strict_read_of_an_unsynced_write_with_w_1
duration: 87ms
converge_within: 1s
seed_offset: 220530
cluster:
  checks_strict: false
  nodes: 2
  keyspace: {n: 2, r: 2, w: 1, dw: 1, pr: 1, pw: 0, sloppy: false, strict: true}
  partitions: 8
  vnodes: 4
  request_timeout: 380ms
  gossip_interval: 120ms
  suspect_after: 310ms
  dead_after: 450ms
  reconnect_after: 220ms
  handoff_interval: 100ms
  anti_entropy_interval: 0
  read_repair: false
  restart_after_halt: 400ms
  store:
    sync: always
    sync_interval: 32ms
    log_segment: 16KiB
    memtable: 8KiB
    table: 32KiB
    cache: 128KiB
network: {connection_timeout: 1300ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  sync_latency: {low: 13600us}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: b, count: 3, key_prefix: "et:", context: none}
operations:
  - {at: 70ms, client: b1, node: n2, put: "et:16"}
  - {at: 70ms, client: b3, read: "et:16"}
  - {at: 85ms, client: b2, get: "et:16"}
faults:
  - {at: 82ms, kind: crash, nodes: "n1 n2", for: 1ms, how: power}
expect: {sample_every: 39ms, convergence: off, activity: off}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
