# Made by dunlin-sim shrink from scenarios/drawn/unlucky_node.yaml, seed 4027. It failed by
# resurrected_deletes: #1 is back under k10 although delete #2, acknowledged at 2.669135 s, had
# seen it
# proof: engine/node/replica/loss/trust_events.c
# - || list->after < list->before
name: copies_leave_one_by_one
duration: 3500ms
converge_within: 120s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, sloppy: false, strict: false, dw: 0}
  keyspaces: []
  partitions: 16
  request_timeout: 390ms
  gossip_interval: 66ms
  suspect_after: 360ms
  dead_after: 264ms
  handoff_interval: 466ms
  anti_entropy_interval: 30s
  read_repair: true
  store: {sync: always, sync_interval: 200ms, memtable: 8KiB, cache: 16KiB, log_segment: 16KiB}
  limits: {hints: 4KiB}
  node_settings: []
network: {link: {latency: {low: 3ms}}}
clients:
  - {name: loyal, count: 2}
  - {name: roaming, count: 2}
operations:
  - {at: 300ms, client: loyal1, put: k10}
  - {at: 2650ms, client: loyal1, delete: k10}
faults:
  - {at: 1s, kind: partition, for: 2500ms, groups: ["n1 n2 loyal1", n3]}
  - {at: 2650ms, kind: leave, nodes: n2}
  - {at: 2370ms, kind: leave, nodes: n1}
expect: {activity: measured}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
seed_offset: 5
