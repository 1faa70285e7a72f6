# n1 was given up, and starts again just before its removal. A write that needs all three is refused
# by the map before that. The oracle must not count n1 because it runs.
# proof: harness/faults/injector_uptime.c
# - has_served(injector->history, node, now)
# + record->spell.condition == CONDITION_WELL
name: given_up_member_runs_at_its_removal
seed_offset: 235904
duration: 3669100us
converge_within: 402s
cluster:
  nodes: 3
  reconnect_after: 10ms
  keyspace: {n: 3, r: 1, w: 3, dw: 3, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 8
  vnodes: 1
  placement: ring
  request_timeout: 200ms
  gossip_interval: 61ms
  suspect_after: 200ms
  dead_after: 200ms
  hedge_after: 5300us
  handoff_interval: 3700ms
  anti_entropy_interval: 180ms
  read_repair: false
  ask_all: true
  restart_after_halt: 780ms
  store: {sync: always, sync_interval: 440ms, log_segment: 16KiB, table: 8KiB}
network: {connection_timeout: 4800ms, link: {latency: {low: 10us, high: 14ms}}}
disk: {sync_latency: {low: 26ms}, unsynced: lost, sector: 4KiB, read_latency: {low: 3500us}}
clients:
  - {name: a, count: 6, key_prefix: "qb:", keys: 200, context: none}
  - {name: b, count: 6}
  - {name: flow, count: 3}
operations:
  - {at: 3664ms, client: a1, node: n3, put: "qb:160"}
faults:
  - {at: 270ms, kind: pause, nodes: n2, for: 1560ms}
  - {at: 280ms, kind: lose, nodes: n1}
  - {at: 1909300us, kind: crash, nodes: n2, for: 7800us, how: kill}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: writes_refused, at_least: 1}
