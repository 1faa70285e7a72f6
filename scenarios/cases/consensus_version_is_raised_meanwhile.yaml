# A write is refused at cluster version 8, and its reply arrives after the version was raised.
# proof: harness/judge/oracles/reachable_quorum.c
# - version_known_at(history), need->begun
# + 1, need->begun
# proof: harness/judge/oracles/reachable_quorum.c
# - history->keys[need->key].has_ballots && need->is_sure
# + need->place.before->linearizable && need->is_sure
name: consensus_version_is_raised_meanwhile
edition: 2
duration: 2292800us
converge_within: 291s
seed_offset: 17664
cluster:
  nodes: 3
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 1
  vnodes: 16
  request_timeout: 500ms
  gossip_interval: 395ms
  suspect_after: 1300ms
  dead_after: 1300ms
  handoff_interval: 800ms
  anti_entropy_interval: 1850ms
  read_repair: true
  scan: cluster
  restart_after_halt: 1600ms
  store: {sync: interval, sync_interval: 4150ms, log_segment: 64KiB}
  clock: {offset: 5s, drift_per_million: 500}
  node_settings:
    - {nodes: n1, clock: {offset: 1150ms}}
    - {nodes: n1, old_program: true, old_version: 8}
  reconnect_after: 55ms
  hedge_after: 12ms
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 4850ms, link: {latency: {low: 50ms}}, host_bandwidth: 0}
disk:
  unsynced: drawn
  write_latency: {low: 2240us}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 2, key_prefix: "my:", keys: 1, context: fresh}
  - {name: b, count: 1, key_prefix: "my:", keys: 1, context: fresh}
operations:
  - {at: 1500ms, client: a1, node: n1, delifeq: "my:0"}
  - {at: 2290ms, client: a1, node: n1, cas: "my:0", size: 100}
faults:
  - {at: 1180ms, kind: disk, nodes: n2, for: 320ms, disk: {write_latency: {low: 550ms}}}
  - {at: 1180ms, kind: upgrade, nodes: "n1 n2 n3", for: 10ms}
  - {at: 1500ms, kind: raise_version}
  - {at: 1590ms, kind: link, from: n2, to: n3, for: 10ms, one_way: true, link: {flip: 1/4}}
expect: {activity: off, marks: [change_confirmed, paxos_map_chosen, paxos_accept_sent]}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
