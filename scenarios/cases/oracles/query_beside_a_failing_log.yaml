# A false alarm: the query of a strict write was not noted, because its step took up a map.
# proof: harness/run/watch/run_decisions.c
# - decisions_note_query(decisions, hit->key);
# + if (!step->has_new_map) decisions_note_query(decisions, hit->key);
# unit test: run_decisions_test
name: query_beside_a_failing_log
seed_offset: 639342
duration: 358ms
converge_within: 193800ms
cluster:
  checks_strict: false
  clock_bound: 0
  nodes: 3
  reconnect_after: 10ms
  keyspace: {n: 1, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  keyspaces:
    - name: second
      prefix: "sw:1"
      n: 3
      r: 1
      w: 3
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: true
  partitions: 4
  vnodes: 4
  request_timeout: 100ms
  gossip_interval: 190ms
  suspect_after: 770ms
  dead_after: 260ms
  hedge_after: 1800us
  handoff_interval: 230ms
  anti_entropy_interval: 200ms
  read_repair: true
  restart_after_halt: 1300ms
  store: {sync: never, sync_interval: 28ms, log_segment: 16KiB, memtable: 8KiB}
network: {connection_timeout: 3700ms, link: {latency: {low: 300us}}}
disk:
  sector: 4KiB
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 1, key_prefix: "sw:1f"}
operations:
  - {at: 343ms, client: flow1, node: n3, set: "sw:1f94"}
faults:
  - {at: 100ms, kind: keyspaces, cluster: {}}
  - {at: 110ms, kind: crash, nodes: n3, for: 230ms, how: power}
  - {at: 330ms, kind: disk, nodes: "n2 n3", for: 20ms, disk: {write_error: 1/4}}
  - {at: 340ms, kind: crash, nodes: "n1 n2 n3", for: 2ms}
expect: {sample_every: 100ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
# release: 0.3.0+d6692cc51232
