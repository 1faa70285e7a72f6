# All clocks were two days ahead while a key was deleted. A node that gets an empty disk after they
# were set right must still write above the GC watermark, so that a second owner acknowledges.
# proof: engine/node/peers/write_floor.c
# - logical_clock_raise_floor(&node->clock, message->at);
# proof: engine/node/peers/write_floor.c
# - membership_horizon(node->membership, member)->promised
# + (struct timestamp){0}
# proof: engine/node/repair/anti_entropy_sums.c
# - logical_clock_raise_floor(&node->clock, floor);
# proof: engine/node/replica/gc/horizon_known.c
# - logical_clock_raise_floor(&node->clock, known);
# proof: engine/node/replica/gc/horizon_progress.c
# - logical_clock_raise_floor(&node->clock, promised); if
# + if
name: floor_after_clocks_were_ahead
duration: 9s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  partitions: 1
  request_timeout: 200ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
  store: {sync: always}
clients:
  - {name: client, count: 1, failover: false}
operations:
  - {at: 500ms, client: client1, node: n1, set: k0}
  - {at: 600ms, client: client1, node: n1, remove: k0}
  - {at: 7s, client: client1, node: n2, set: k1}
faults:
  - {at: 100ms, kind: clock_step, nodes: all, by: 48h}
  - {at: 4s, kind: clock_step, nodes: all, by: -48h}
  - {at: 5s, for: 500ms, kind: disk_wipe, nodes: n2}
reaches:
  - {figure: tombstones_removed, at_least: 3}
  - {figure: writes, at_least: 3}
