# n1 is given up, and comes back from an old and damaged disk. The operator has given up its only
# copies with it, so others may answer for them.
# proof: harness/run/watch/run_lost_keys.c
# - !node_set_has(truth_given_up(run->history), host)
# + true
name: given_up_node_returns_damaged
duration: 210ms
converge_within: 354s
seed_offset: 264405
cluster:
  nodes: 2
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: n2, datacentre: east}
  keyspace:
    n: 1
    r: 1
    w: 1
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 4
  vnodes: 16
  request_timeout: 390ms
  gossip_interval: 140ms
  suspect_after: 380ms
  dead_after: 360ms
  reconnect_after: 76ms
  hedge_after: 2700us
  handoff_interval: 2900ms
  anti_entropy_interval: 380ms
  read_repair: false
  restart_after_halt: 1500ms
  store: {sync: always, sync_interval: 150ms, log_segment: 64KiB, memtable: 2KiB}
  work_cost: {entry: 1us, kibibyte: 2300ns}
network: {connection_timeout: 16s, link: {latency: {low: 300us}}}
disk:
  bandwidth: 128MiB
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: flow, count: 1, key_prefix: "mp:f"}
operations:
  - {at: 200ms, client: flow1, setnx: "mp:f0"}
faults:
  - {at: 10ms, kind: disk_snapshot, nodes: n1, for: 10ms}
  - {at: 60ms, kind: lose, nodes: n1}
  - {at: 100ms, kind: disk_rollback, nodes: n1, for: 100ms}
  - {at: 100ms, kind: bad_sector, nodes: n1}
expect: {sample_every: 33ms, longest_step: 13200us, activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
