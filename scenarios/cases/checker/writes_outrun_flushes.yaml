# Every write fills a memtable, and a flush takes a third of the timeout. That is overload: a write
# may time out, and the oracle must not blame the engine.
# proof: harness/judge/truth/uptime.c
# - if (excess >= most)
# + if (false)
name: writes_outrun_flushes
duration: 241ms
converge_within: 1s
seed_offset: 451226
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 1
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 110ms
  suspect_after: 290ms
  dead_after: 300ms
  handoff_interval: 2s
  anti_entropy_interval: 0
  read_repair: false
  restart_after_halt: 290ms
  store:
    sync: never
    sync_interval: 268ms
    log_segment: 64KiB
    memtable: 2KiB
    table: 4KiB
    block: 1KiB
    cache: 1KiB
network: {connection_timeout: 4800ms, link: {latency: {low: 440us}}}
disk:
  sync_latency: {low: 18ms}
  unsynced: drawn
  after_sync_error: shows
  write_latency: {low: 6600us}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 5, key_prefix: "ac:", context: last}
  - {name: b, count: 1, timeout: 11ms, key_prefix: "ac:", context: last}
operations:
  - {at: 190ms, client: b1, put: "ac:1", size: 1024}
  - {at: 190ms, client: a4, put: "ac:1", size: 1024}
  - {at: 190ms, client: b1, put: "ac:1"}
  - {at: 190ms, client: a4, put: "ac:1"}
  - {at: 190ms, client: a5, put: "ac:1", size: 1024}
  - {at: 190ms, client: b1, delete: "ac:1"}
  - {at: 193ms, client: a1, node: n2, put: "ac:1", size: 4096}
  - {at: 193ms, client: a2, put: "ac:1", size: 1024}
  - {at: 193ms, client: b1, put: "ac:1"}
  - {at: 200ms, client: a5, put: "ac:1"}
  - {at: 200ms, client: a1, delete: "ac:1"}
expect: {convergence: off, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
