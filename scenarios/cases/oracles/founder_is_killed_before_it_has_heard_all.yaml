# A founder is in sync from its start, but votes only once it has stored that it has heard of all
# members' promises. Here it is killed before that, and the third one stays down.
# proof: harness/run/watch/run_uptime.c
# - || roles.standing.knows_promises
# + || true
name: founder_is_killed_before_it_has_heard_all
seed_offset: 783080
duration: 1760ms
converge_within: 1s
cluster:
  nodes: 3
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 2
  vnodes: 4
  placement: balanced
  request_timeout: 280ms
  gossip_interval: 110ms
  suspect_after: 240ms
  dead_after: 200ms
  hedge_after: 2200us
  handoff_interval: 380ms
  anti_entropy_interval: 0
  read_repair: false
  ask_all: true
  restart_after_halt: 700ms
  store: {sync: always, sync_interval: 810ms, log_segment: 16KiB, table: 32KiB}
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 2ms, high: 26ms}}}
  connection_timeout: 1600ms
  link: {latency: {low: 300us}}
disk:
  sync_latency: {low: 23ms}
  unsynced: lost
  after_sync_error: forgets
  write_latency: {low: 2700us}
  read_latency: {low: 100us}
clients:
  - {name: flow, count: 1, key_prefix: "vr:f"}
operations:
  - {at: 1700ms, client: flow1, incr: "vr:f0"}
faults:
  - {at: 250ms, kind: crash, nodes: "n1 n2 n3", for: 10ms, how: kill}
  - {at: 300ms, kind: crash, nodes: n2, for: 1500ms, how: kill}
expect:
  convergence: off
  activity: off
  marks: [update_unavailable, ballot_without_vote, member_declared_dead]
reaches:
  - {figure: restarts, at_least: 1}
