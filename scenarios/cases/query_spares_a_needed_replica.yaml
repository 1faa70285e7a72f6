# A strict write's query left out a replica that had been late, and failed when another was not in
# sync.
name: query_spares_a_needed_replica
duration: 266ms
converge_within: 206400ms
seed_offset: 864580
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 1
  vnodes: 1
  placement: ring
  request_timeout: 200ms
  gossip_interval: 130ms
  suspect_after: 310ms
  dead_after: 400ms
  hedge_after: 37ms
  handoff_interval: 310ms
  anti_entropy_interval: 440ms
  read_repair: true
  restart_after_halt: 590ms
  store: {sync: never, sync_interval: 1200ms, log_segment: 64KiB}
  work_cost: {entry: 1400ns, kibibyte: 1500ns}
  flow_control: true
network: {connection_timeout: 1400ms, link: {latency: {low: 1140us}}}
disk:
  unsynced: lost
  read_latency: {low: 140us}
  write_latency: {low: 120us}
  sync_latency: {low: 4240ns}
clients:
  - {name: a, count: 3, key_prefix: "si:"}
  - {name: b, count: 1, key_prefix: "si:"}
  - {name: flow, count: 1, key_prefix: "si:f"}
operations:
  - {at: 10ms, client: flow1, set: "si:f52"}
  - {at: 40ms, client: a3, node: n1, set: "si:13"}
  - {at: 40ms, client: flow1, set: "si:f12"}
  - {at: 60ms, client: a1, set: "si:1"}
  - {at: 60ms, client: a3, node: n1, set: "si:13"}
  - {at: 100ms, client: b1, set: "si:18"}
  - {at: 165ms, client: a2, node: n1, delete: "si:13"}
faults:
  - {at: 10ms, kind: crash, nodes: n1, for: 10ms, how: kill}
  - {at: 13ms, kind: audit}
  - {at: 40ms, kind: disk_wipe, nodes: n3, for: 125ms}
  - {at: 60ms, kind: audit}
  - {at: 135ms, kind: audit}
expect: {longest_step: 11600us, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
