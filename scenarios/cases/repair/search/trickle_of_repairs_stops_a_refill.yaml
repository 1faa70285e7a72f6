# A write queues at n1 while it has repaired only a few bytes. Half of that rate must not become the
# limit of its streams: the next piece would take a quarter of an hour, and until n3 has refilled,
# the reads that need it fail.
# proof: engine/node/core/stream_brake.c
# - used / 2 < STREAM_BRAKE_LEAST || milliseconds
# + milliseconds
# proof: engine/node/core/stream_brake.c
# - max_u64(used / LEAST_PART, STREAM_BRAKE_LEAST)
# + 1 + used / LEAST_PART
# proof: engine/node/core/bulk_rate.c
# - instant_after(now, duration_of_milliseconds(STREAM_BRAKE_MILLISECONDS_MAX))
# + INSTANT_NEVER
# proof: engine/node/core/scheduler_rate.c
# - due = instant_earlier(due, scheduler->idle_from);
# + {}
name: trickle_of_repairs_stops_a_refill
duration: 2707ms
converge_within: 180s
seed_offset: 736840
cluster:
  nodes: 7
  founders: 7
  keyspace: {n: {east: 2, west: 2}, r: each, w: 2, strict: false}
  keyspaces:
    - {prefix: k1, n: {east: 1}}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  partitions: 16
  request_timeout: 540ms
  hedge_after: 60ms
  gossip_interval: 193ms
  suspect_after: 1737ms
  dead_after: 1359ms
  handoff_interval: 780ms
  anti_entropy_interval: 3545ms
  read_repair: false
  store: {sync: always, log_segment: 256KiB}
network: {connection_timeout: 3034ms, datacentres: [], link: {latency: {low: 300us}}}
disk: {unsynced: lost}
clients:
  - {name: client, count: 1, in_flight: 1365, nodes: "datacentre:east", keys: 77, context: last}
  - name: client_b
    count: 1
    in_flight: 2048
    nodes: "datacentre:west"
    keys: 96
    context: last
    request: {dw: 0, pr: 1, pw: 0}
  - {name: client_c, count: 1, in_flight: 2048, nodes: "datacentre:east", keys: 24, context: fresh}
operations:
  - {at: 1970ms, client: client_b1, node: n5, delete: k26}
  - {at: 1976ms, client: client_b1, node: n5, remove: k73}
  - {at: 2030ms, client: client_c1, node: n1, put: k8}
  - {at: 2050ms, client: client1, node: n1, read: k60}
  - {at: 2070ms, client: client1, node: n1, read: k62}
  - {at: 2100ms, client: client1, node: n6, read: k4}
  - {at: 2120ms, client: client1, node: n1, set: k54, size: 100}
  - {at: 2400ms, client: client_c1, node: n1, put: k4}
  - {at: 2400ms, client: client_c1, node: n1, delete: k22}
  - {at: 2400ms, client: client1, node: n1, read: k52}
  - {at: 2400ms, client: client_c1, node: n1, put: k3}
  - {at: 2400ms, client: client_c1, node: n1, remove: k0}
  - {at: 2450ms, client: client_c1, node: n1, put: k20}
  - {at: 2450ms, client: client1, node: n1, get: k46}
  - {at: 2470ms, client: client1, node: n1, read: k64}
  - {at: 2500ms, client: client1, node: n1, get: k47}
  - {at: 2560ms, client: client1, node: n1, read: k48}
  - {at: 2576ms, client: client_b1, node: n5, set: k32, size: 100}
  - {at: 2600ms, client: client_c1, node: n1, get: k6}
  - {at: 2600ms, client: client1, node: n1, read: k35}
  - {at: 2600ms, client: client_c1, node: n1, put: k22}
  - {at: 2600ms, client: client1, node: n1, get: k48}
faults:
  - {at: 1953ms, kind: partition, for: 24ms, groups: [n5, "n1 n2 n3 n4 n6 n7 client1 client_c1"]}
  - {at: 2s, kind: disk_wipe, nodes: n3, for: 700ms}
expect: {activity: off, marks: [earlier_disk_heard_of, relay_bypassed, write_hedged]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
