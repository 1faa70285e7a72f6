# n1 cannot sync, gives up, and then loses power, while the disk of n2 is emptied. A node that gave
# up has not synced as one that stopped has, so the loss of the write is excused.
# proof: harness/faults/injector.c
# - if (has_halted(injector, node))
# + if (false)
# proof: harness/faults/injector.c
# - injector->history->refused_until[node] > asked.nanoseconds
# + false
name: power_fails_after_a_node_has_given_up
duration: 710ms
converge_within: 224400ms
seed_offset: 345564
cluster:
  checks_strict: false
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 8
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 1800ms
  dead_after: 320ms
  reconnect_after: 44ms
  handoff_interval: 740ms
  anti_entropy_interval: 320ms
  read_repair: false
  restart_after_halt: 320ms
  store:
    sync: interval
    sync_interval: 72ms
    log_segment: 64KiB
    memtable: 1KiB
    table: 4KiB
    block: 1KiB
    cache: 16KiB
network: {connection_timeout: 5600ms, link: {latency: {low: 300us}}}
disk:
  unsynced: drawn
  sector: 64
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: a, count: 1, key_prefix: "wv:"}
  - {name: b, count: 1, key_prefix: "wv:"}
operations:
  - {at: 450ms, client: a1, set: "wv:11", size: 12800}
  - {at: 600ms, client: b1, put: "wv:11"}
faults:
  - {at: 500ms, kind: disk, nodes: n1, for: 200ms, disk: {refusal: 1/1}}
  - {at: 700ms, kind: crash, nodes: "n1 n2", for: 100ms, how: power}
  - {at: 700ms, kind: restore, nodes: n2, for: 100ms}
expect: {sample_every: 48ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
