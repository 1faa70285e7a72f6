# Clients fill tiny memtables faster than compaction can read the tables back from a slow disk, so a
# write waits until it times out. That is overload, although each flush is quick.
# proof: harness/judge/truth/uptime.c
# - if (excess >= most)
# + if (false)
name: compaction_reads_slowly
duration: 1231074655ns
converge_within: 624s
seed_offset: 27285
cluster:
  checks_strict: false
  nodes: 2
  keyspace: {n: 1, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  keyspaces:
    - name: second
      prefix: "us:1"
      n: 2
      r: 1
      w: 2
      dw: 0
      pr: 0
      pw: 1
      sloppy: true
      strict: true
  partitions: 1
  vnodes: 4
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 83ms
  suspect_after: 200ms
  dead_after: 270ms
  reconnect_after: 73ms
  hedge_after: 24ms
  handoff_interval: 130ms
  anti_entropy_interval: 7400ms
  read_repair: false
  restart_after_halt: 55ms
  store:
    sync: interval
    sync_interval: 416ms
    log_segment: 16KiB
    table: 1KiB
    memtable: 32
    block: 32
    cache: 32
    compression: none
  node_settings:
    - {nodes: n1, clock: {offset: 2m}}
network: {connection_timeout: 330ms, link: {latency: {low: 2200us}}}
disk:
  unsynced: drawn
  read_latency: {low: 10ms}
  write_latency: {low: 4us}
  sync_latency: {low: 2us}
clients:
  - {name: a, count: 2, key_prefix: "us:", keys: 4, context: last}
  - {name: b, count: 1, timeout: 54ms, key_prefix: "us:", keys: 4, context: last}
  - {name: loader, count: 9, key_prefix: loader, keys: 200}
operations:
  - {at: 0, client: loader7, node: n2, set: loader34, size: 6400}
  - {at: 0, client: loader8, node: n2, set: loader71, size: 6400}
  - {at: 0, client: loader6, node: n2, set: loader99, size: 6400}
  - {at: 0, client: loader2, node: n2, set: loader99, size: 6400}
  - {at: 0, client: loader3, node: n2, set: loader71, size: 6400}
  - {at: 0, client: loader5, node: n1, set: loader34, size: 6400}
  - {at: 0, client: loader8, node: n1, set: loader93, size: 6400}
  - {at: 0, client: loader1, node: n2, set: loader34, size: 6400}
  - {at: 0, client: loader6, node: n1, set: loader99, size: 6400}
  - {at: 0, client: loader4, node: n2, set: loader99, size: 6400}
  - {at: 0, client: loader2, node: n1, set: loader99, size: 6400}
  - {at: 44534594ns, client: loader4, node: n2, set: loader34, size: 6400}
  - {at: 48593662ns, client: a1, node: n1, put: "us:1", size: 1600}
  - {at: 51696009ns, client: loader6, node: n1, set: loader63, size: 98}
  - {at: 52334594ns, client: b1, node: n2, put: "us:3", size: 1600}
  - {at: 56966511ns, client: loader3, node: n2, set: loader99, size: 6400}
  - {at: 57096511ns, client: a2, node: n2, put: "us:3", size: 1600}
  - {at: 183081773ns, client: loader7, node: n1, set: loader93, size: 6400}
  - {at: 187532884ns, client: loader2, node: n2, set: loader71, size: 6400}
  - {at: 196143884ns, client: loader6, node: n2, set: loader61, size: 6400}
  - {at: 197248884ns, client: loader4, node: n1, set: loader32, size: 6400}
  - {at: 197248884ns, client: loader5, node: n1, set: loader99, size: 6400}
  - {at: 197248884ns, client: loader8, node: n1, set: loader60, size: 6400}
  - {at: 213260242ns, client: loader4, node: n2, set: loader63, size: 6400}
  - {at: 230333111ns, client: loader1, node: n2, set: loader99, size: 6400}
  - {at: 246394884ns, client: loader6, node: n1, set: loader74, size: 6400}
expect:
  sample_every: 28ms
  activity: off
  marks: [value_table_dropped, store_timed_out, forward_timed_out]
reaches:
  - {figure: flushes, at_least: 1}
