# The joint phase ends while a write is under way, which must then be repeated on another owner.
#
# Made by dunlin-sim shrink from scenarios/topology/slow_writes_while_moving.yaml, seed 1. It failed
# by figures: writes_in_doubt of the run is 1, and at most 0 is expected
name: write_outlasts_the_move
duration: 660ms
converge_within: 60s
cluster:
  nodes: 4
  partitions: 8
  keyspace: {n: 2, r: 1, w: 2, sloppy: false}
  request_timeout: 10s
  gossip_interval: 50ms
  suspect_after: 5s
network: {link: {latency: {low: 300us}}}
clients:
  - {name: client, count: 2}
operations:
  - {at: 500ms, client: client2, set: k3}
  - {at: 630ms, client: client1, set: k3}
faults:
  - at: 100ms
    kind: link
    from: n4
    to: n3
    for: 600ms
    link: {latency: {low: 300ms, high: 600ms}}
  - {at: 20ms, kind: leave, nodes: n4}
expect: {figures: [{figure: writes_in_doubt, at_most: 0}]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
seed_offset: 2
