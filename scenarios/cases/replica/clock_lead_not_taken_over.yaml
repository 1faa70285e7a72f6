# A node that starts anew forgets how far ahead its timestamps were.
#
# Made by dunlin-sim shrink from scenarios/quorums/fast_clock_goes_away.yaml, seed 1. It failed by
# replica_monotone: n2 held #4 of c0, and holds neither it nor what superseded it any more, but #3
# proof: engine/node/replica/clock_lead.c
# - logical_clock_observe(&node->clock, now, node->wall);
# + (void)now;
# scenario: quorums/fast_clock_goes_away by replica_monotone write_order
name: clock_lead_not_taken_over
duration: 1473ms
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {n: 2, r: 1, w: 1, sloppy: false, dw: 0}
  node_settings:
    - {nodes: n1, clock: {offset: 8s}}
  partitions: 64
clients:
  - {name: writer, count: 1, key_prefix: c}
  - {name: fast, count: 1, key_prefix: x, keys: 5}
operations:
  - {at: 100ms, client: fast1, node: n1, set: x2}
  - {at: 100ms, client: fast1, node: n1, set: x2}
  - {at: 110ms, client: writer1, node: n3, set: c0}
  - {at: 123ms, client: writer1, node: n3, set: c0}
faults:
  - {at: 100ms, kind: crash, nodes: n2, for: 100ms, how: kill}
  - {at: 110ms, kind: partition, for: 1360ms, groups: [n1, "n2 n3"]}
  - {at: 116ms, kind: crash, nodes: n3, for: 6ms, how: kill}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
