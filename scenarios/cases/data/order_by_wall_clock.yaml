# Plain writes are ordered by the clocks of the nodes that took them, as with "last write wins".
#
# Made by dunlin-sim shrink from scenarios/family/clock_skew_lost_write.yaml, seed 1. It failed by
# regular_reads: a read of k3 that began at 0.013797 s gave #1 and missed write #2, which had been
# acknowledged at 0.013796 s
# proof: engine/data/object/causal.c
# - if (seen.value <= limit && seen.value > clock->last.value)
# + if (seen.value <= limit && seen.value > clock->last.value && false)
# proof: engine/node/coordinator/write_order.c
# - bool is_behind = request->put.cutoff.value == 0 && !timestamp_is_later(request->put.at,
# - request->put.latest);
# + bool is_behind = false;
# proof: engine/node/coordinator/write_order.c
# - return request->write.newer.value != 0 && request->put.stage == STAGE_EXPOSED &&
# + return request->round.quorum.n == 0 && request->put.stage == STAGE_EXPOSED &&
# proof: engine/node/replica/replica_mint.c
# - struct timestamp latest = timestamp_later(object_latest(object), node->clock.floor);
# + struct timestamp latest = node->clock.floor;
# scenario: family/clock_skew_lost_write by regular_reads
name: order_by_wall_clock
duration: 30ms
cluster:
  nodes: 2
  keyspace: {sloppy: false, dw: 0}
  node_settings:
    - {nodes: n1, clock: {offset: 20s}}
    - {nodes: n2, clock: {offset: -20s}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 10ms, client: client1, set: k3}
  - {at: 10ms, client: client1, node: n2, set: k3}
  - {at: 10ms, client: client1, get: k3}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
