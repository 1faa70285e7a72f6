# A client has given up beside a flooded disk, and most commands are refused. The node then lets a
# command wait for a 32nd of the timeout, and the checker demanded an eighth.
# proof: harness/judge/oracles/reachable_quorum.c
# - parts = 32;
# + parts = 8;
# unit test: oracle_availability_test
name: impatient_flood_is_refused_soon
duration: 544ms
converge_within: 180s
cluster:
  nodes: 4
  founders: 1
  keyspace: {strict: true, atomicity: refuse, n: 3, r: 1, w: 3}
  keyspaces:
    - {name: registers, prefix: "r:", strict: true, n: 3, r: 2, w: 2}
    - {name: agreed, prefix: "c:", linearizable: true, n: 3, survives_flush: true}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "random:3", datacentre: east}
  partitions: 1
  placement: balanced
  request_timeout: 200ms
  hedge_after: 0
  gossip_interval: 238ms
  suspect_after: 702ms
  dead_after: 792ms
  reconnect_after: 164ms
  handoff_interval: 1307ms
  anti_entropy_interval: 206ms
  auto_commit_after: 1969ms
  forms_first: false
  read_repair: true
  ask_all: true
  store:
    sync: interval
    sync_interval: 1490ms
    memtable: 1
    cache: 2
    table: 32KiB
    log_segment: 64KiB
    log_spares: 3
    block: 32
    compression: none
  limits: {row_cache: 11}
network: {connection_timeout: 1487ms, link: {bandwidth: 4MiB, stall: {low: 1ms, high: 648ms}}}
disk:
  sector: 4KiB
  after_sync_error: shows
  write_latency: {low: 4250us}
  read_latency: {low: 36ms}
  sync_latency: {low: 430080ns}
clients:
  - name: client
    count: 1
    in_flight: 4096
    key_prefix: "other:"
    keys: 10
    context: fresh
    datacentre: west
    database: 1
  - name: client_b
    count: 2
    in_flight: 1024
    nodes: "pick:1"
    key_prefix: k
    keys: 6
    context: last
    database: 1
  - {name: client_f, count: 2, in_flight: 1024, key_prefix: k, keys: 315}
operations:
  - {at: 55ms, client: client1, node: n1, set: "other:6", size: 119837}
  - {at: 55ms, client: client1, node: n1, set: "other:9", size: 119837}
  - {at: 55ms, client: client1, node: n1, set: "other:6", size: 119837}
  - {at: 55ms, client: client1, node: n1, delete: "other:9"}
  - {at: 55ms, client: client1, node: n1, set: "other:9", size: 119837}
  - {at: 55ms, client: client1, node: n1, delete: "other:7"}
  - {at: 55ms, client: client1, node: n1, delete: "other:6"}
  - {at: 55ms, client: client1, node: n1, set: "other:6", size: 6400}
  - {at: 55ms, client: client1, node: n1, delete: "other:1"}
  - {at: 55ms, client: client_b1, node: n1, set: k0, size: 6400}
  - {at: 55ms, client: client_b1, node: n1, delete: k0}
  - {at: 55ms, client: client_b1, node: n1, set: k0, size: 6400}
  - {at: 100ms, client: client1, node: n1, delete: "other:7"}
  - {at: 100ms, client: client_f2, node: n1, set: k313, size: 119837}
  - {at: 100ms, client: client1, node: n1, remove: "other:6"}
  - {at: 100ms, client: client_f2, node: n1, set: k201, size: 119837}
  - {at: 200ms, client: client1, node: n1, set: "other:7", size: 6400}
  - {at: 200ms, client: client_f1, node: n1, set: k171, size: 61952}
  - {at: 300ms, client: client_b2, node: n1, put: k4, size: 6400}
  - {at: 300ms, client: client_f1, node: n1, set: k227, size: 119837}
  - {at: 300ms, client: client_f2, node: n1, set: k249, size: 119837}
  - {at: 360ms, client: client_f1, node: n1, set: k171, size: 119837}
  - {at: 370ms, client: client_f2, node: n1, set: k249, size: 119837}
  - {at: 386ms, client: client1, node: n1, set: "other:8", size: 6400}
  - {at: 406ms, client: client_f2, node: n1, set: k128, size: 119837}
  - {at: 413ms, client: client_f1, node: n1, set: k239, size: 119837}
  - {at: 531ms, client: client_b2, node: n1, set: k0, size: 6400}
  - {at: 539ms, client: client_b1, node: n1, put: k5, size: 6400}
expect:
  activity: off
  within_fault_model: true
  longest_step: 5ms
reaches:
  - {figure: writes, at_least: 10}
  - {figure: reads, at_least: 5}
  - {figure: flushes, at_least: 1}
seed_offset: 59
