# Made by dunlin-sim shrink from scenarios/topology/leaver_beside_a_lost_member.yaml, seed 1. It
# failed by lost_writes: write #1 to k173 was acknowledged at 0.392930 s and is gone, and nothing
# superseded it
# proof: case map_deaf_leaver_ignored
name: moves_forget_a_lost_owner
duration: 2700ms
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  store: {sync: always}
clients:
  - {name: loyal, count: 1, keys: 1000}
operations:
  - {at: 390ms, client: loyal1, set: k173}
faults:
  - {at: 10ms, kind: partition, for: 390ms, groups: ["n1 n2 loyal1", "n3 n4 n5"]}
  - {at: 400ms, kind: stop, nodes: n1, for: 2300ms}
  - {at: 400ms, kind: lose, nodes: n2}
  - {at: 400ms, kind: leave, nodes: n1}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
