# Two replicas still wait on connections that died with n2, although it has started again and has
# dialled them. So they refuse a write that needs all four. No write is lost.
name: write_to_all_in_a_new_cluster
duration: 922105431ns
converge_within: 648s
seed_offset: 467367
cluster:
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 2, west: 2}
    r: each
    w: all
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    siblings: error
  partitions: 4
  vnodes: 4
  request_timeout: 320ms
  gossip_interval: 66ms
  suspect_after: 320ms
  dead_after: 310ms
  reconnect_after: 44ms
  hedge_after: 6700us
  handoff_interval: 7800ms
  anti_entropy_interval: 2800ms
  read_repair: false
  scan: cluster
  restart_after_halt: 230ms
  store: {sync: always, sync_interval: 440ms, log_segment: 16KiB, memtable: 16KiB}
network: {connection_timeout: 1800ms, link: {latency: {low: 300us}}}
disk:
  sync_latency: {low: 23ms}
  unsynced: lost
  write_latency: {low: 1280ns}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 4, key_prefix: "gf:", keys: 20, context: none}
  - {name: b, count: 4, timeout: 1s, key_prefix: "gf:", keys: 20, context: last}
  - {name: flow, count: 3, key_prefix: "gf:f", keys: 200, context: last}
operations:
  - {at: 26537548ns, client: flow1, node: n4, delete: "gf:f0"}
  - {at: 28644055ns, client: flow3, node: n1, put: "gf:f1", size: 16}
  - {at: 43390us, client: b4, node: n1, put: "gf:2", size: 100}
  - {at: 95940779ns, client: a3, node: n4, put: "gf:12", size: 100}
  - {at: 227396909ns, client: b4, node: n4, put: "gf:2", size: 100}
  - {at: 228206299ns, client: a4, node: n1, put: "gf:9", size: 100}
  - {at: 247201866ns, client: a3, node: n3, put: "gf:12", size: 100}
  - {at: 253402025ns, client: b4, node: n5, merge: "gf:9"}
  - {at: 407109606ns, client: flow3, node: n1, put: "gf:f2", size: 16}
  - {at: 522105431ns, client: flow2, node: n5, put: "gf:f4", size: 16}
faults:
  - {at: 290us, kind: crash, nodes: "n2 n4 n5", for: 19600us, how: power}
  - {at: 50789560ns, kind: disk, nodes: "n1 n2", for: 127351us, disk: {sync_error: 1/2}}
  - {at: 60959560ns, kind: disk_wipe, nodes: n3, for: 97099us}
  - at: 86949560ns
    kind: crash
    nodes: n2
    for: 23ms
    how: power
    when: {mark: log_write_failed, node: n2, delay: 1700us}
  - {at: 116240560ns, kind: audit}
  - {at: 218240560ns, kind: audit}
  - {at: 316283599ns, kind: audit, operation: set}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
