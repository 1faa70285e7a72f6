# A leaving replica that has lost its disk has no vote, so a key with two replicas is not served.
name: consensus_leaver_is_refilled
duration: 1480ms
converge_within: 197400ms
seed_offset: 471056
cluster:
  nodes: 2
  keyspace: {linearizable: true, n: 2, atomicity: best_effort}
  partitions: 1
  vnodes: 4
  request_timeout: 110ms
  gossip_interval: 86ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 140ms
  anti_entropy_interval: 290ms
  read_repair: true
  scan: cluster
  ask_all: true
  restart_after_halt: 110ms
  store: {sync: always, sync_interval: 290ms, log_segment: 16KiB, memtable: 8KiB}
  limits: {repair_rate: 1MiB}
network: {connection_timeout: 1900ms, link: {latency: {low: 5900us}}}
disk:
  sync_latency: {low: 7700us}
  unsynced: lost
  write_latency: {low: 2800ns}
  read_latency: {low: 100us}
clients:
  - {name: flow, count: 1, key_prefix: "xl:f", keys: 100}
operations:
  - {at: 1300ms, client: flow1, node: n1, incr: "xl:f24", by: 28}
  - {at: 1470ms, client: flow1, node: n1, incr: "xl:f23", by: 23}
faults:
  - {at: 200ms, kind: crash, nodes: n1, for: 400ms, how: power}
  - {at: 200ms, kind: leave, nodes: n2}
  - {at: 1350ms, kind: disk_wipe, nodes: n2, for: 10ms}
expect: {activity: off, marks: [session_repaired, update_passed_on, update_unavailable]}
reaches:
  - {figure: restarts, at_least: 1}
