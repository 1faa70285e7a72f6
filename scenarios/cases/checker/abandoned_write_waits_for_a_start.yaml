# A client gives a SET up while its node starts, and closes within 20 ms: a half-close. The node
# may still carry it out after a later DEL. A short pause of the node does not change that.
# proof: harness/judge/truth/history_departures.c
# - paused_for.nanoseconds < history->scenario->cluster.node.request_timeout.nanoseconds
# + false
name: abandoned_write_waits_for_a_start
seed_offset: 547509
duration: 327ms
converge_within: 201s
cluster:
  checks_strict: false
  nodes: 2
  reconnect_after: 10ms
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: n1, host: h1}
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 1, pw: 0, sloppy: false, strict: true}
  keyspaces:
    - name: second
      prefix: "cz:1"
      n: 1
      r: 1
      w: 1
      dw: 1
      pr: 0
      pw: 0
      sloppy: false
      strict: true
  partitions: 8
  vnodes: 1
  request_timeout: 360ms
  gossip_interval: 140ms
  suspect_after: 250ms
  dead_after: 320ms
  hedge_after: 13ms
  handoff_interval: 130ms
  anti_entropy_interval: 350ms
  read_repair: false
  restart_after_halt: 1500ms
  store: {sync: interval, sync_interval: 84ms, log_segment: 16KiB, table: 8KiB}
  forms_first: false
network: {connection_timeout: 10s, link: {latency: {low: 300us}}}
disk:
  sync_latency: {low: 37ms}
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 1, timeout: 6200us, key_prefix: "cz:"}
  - {name: b, count: 1, key_prefix: "cz:"}
operations:
  - {at: 104ms, client: a1, node: n2, set: "cz:0"}
  - {at: 280ms, client: b1, node: n1, remove: "cz:0"}
  - {at: 300ms, client: b1, keys: "cz:0"}
faults:
  - {at: 98ms, kind: crash, nodes: "n1 n2", for: 1ms, how: kill}
  - {at: 240ms, kind: pause, nodes: n2, for: 9285us}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
