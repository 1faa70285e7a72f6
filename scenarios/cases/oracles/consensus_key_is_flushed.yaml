# FLUSHDB does not tell which keys it has found. The checker took its deletes for DELs that
# answered 0.
# proof: harness/judge/oracles/oracle_commands.c
# - is_answered && !write->is_of_flush
# + is_answered
name: consensus_key_is_flushed
duration: 200ms
converge_within: 1s
seed_offset: 377734
cluster:
  nodes: 3
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 4
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 89ms
  suspect_after: 820ms
  dead_after: 540ms
  hedge_after: 0
  handoff_interval: 76ms
  anti_entropy_interval: 0
  read_repair: false
  restart_after_halt: 730ms
  store:
    sync: always
    sync_interval: 190ms
    log_segment: 16KiB
    memtable: 2KiB
    table: 32KiB
    cache: 16KiB
  node_settings:
    - {nodes: n2, clock: {offset: -2m}}
    - {nodes: n2, clock: {offset: 100ms}}
network: {connection_timeout: 46s, link: {latency: {low: 300us}}}
disk: {write_latency: {low: 50us}, read_latency: {low: 100us}, sync_latency: {low: 1ms}}
clients:
  - {name: a, count: 1, key_prefix: "kk:"}
operations:
  - {at: 100ms, client: a1, cas: "kk:4"}
  - {at: 100ms, client: a1, flush: "kk:4"}
expect: {convergence: off, activity: off, marks: [delete_minted, page_listed, replica_lists]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
