# n2 and n3 are wiped while n1 is cut off, and choose another map 2 than the one that n1 has. The
# next change must go through although n1 has voted for a successor of its own map, so that all have
# one map again.
# proof: engine/cluster/agreement/agreement_propose.c
# - return take_foreign_promise(agreement, from, message);
# + return false;
name: wiped_founders_choose_a_second_map
seed_offset: 189683
duration: 10173111503ns
converge_within: 5m
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 1, sloppy: true, dw: 0}
  partitions: 1
  vnodes: 4
  placement: ring
  request_timeout: 300ms
  gossip_interval: 56ms
  suspect_after: 350ms
  dead_after: 1800ms
  reconnect_after: 120ms
  hedge_after: 0
  handoff_interval: 100ms
  anti_entropy_interval: 2s
  read_repair: false
  restart_after_halt: 160ms
  store:
    sync: always
    sync_interval: 50ms
    log_segment: 64KiB
    memtable: 2048
    table: 8KiB
    compression: none
    cache: 4096
    block: 4096
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: n2, weight: 8}
network: {connection_timeout: 440ms}
disk: {unsynced: lost}
clients:
  - {name: a, count: 6, key_prefix: "bg:", keys: 20, context: fresh}
  - {name: b, count: 5, timeout: 2300ms, key_prefix: "bg:", keys: 20, context: fresh}
operations:
  - {at: 562700us, client: a4, node: n3, put: "bg:0", size: 400}
  - {at: 565900us, client: a3, node: n2, put: "bg:0", size: 400}
  - {at: 570ms, client: a3, node: n2, set: "bg:0", size: 400}
  - {at: 1041233815ns, client: a3, node: n2, remove: "bg:0"}
  - {at: 1041498955ns, client: b3, node: n3, remove: "bg:0"}
  - {at: 1041903817ns, client: a3, node: n3, remove: "bg:0"}
  - {at: 1162700us, client: a4, node: n2, put: "bg:0", size: 400}
  - {at: 1166358327ns, client: a4, node: n3, set: "bg:0", size: 400}
  - {at: 6474820us, client: b2, node: n2, get: "bg:0"}
  - {at: 6478120us, client: a3, node: n3, get: "bg:0"}
  - {at: 9679411503ns, client: b4, node: n3, get: "bg:0"}
  - {at: 9679671503ns, client: b5, node: n3, put: "bg:0", size: 64}
  - {at: 9680051503ns, client: a5, node: n3, read: "bg:0"}
  - {at: 9681571939ns, client: b2, node: n2, delete: "bg:0"}
  - {at: 9683111503ns, client: a6, node: n2, get: "bg:0"}
faults:
  - {at: 280ms, kind: pause, nodes: n3, for: 624520us}
  - {at: 393700us, kind: leave, nodes: n1}
  - at: 570ms
    kind: disk_wipe
    nodes: "n2 n3"
    for: 81ms
    when: {mark: fallback_asked, delay: 580us}
  - {at: 740ms, kind: partition, for: 3650450us, groups: ["n2 n3", n1], one_way: true}
  - {at: 1190450us, kind: leave, nodes: n2}
  - at: 4403450us
    kind: keyspaces
    cluster: {keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}}
expect: {sample_every: 110ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
