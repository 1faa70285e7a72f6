# The timeout is ten round trips. A move enters its joint phase during a read, which begins again
# under the new map and runs out of time.
# proof: harness/judge/oracles/reachable_quorum.c
# - enum { PARTS = 3 };
# + enum { PARTS = 1 };
name: new_map_overtakes_a_linearizable_read
seed_offset: 308539
duration: 5400ms
converge_within: 195600ms
cluster:
  forms_first: false
  nodes: 4
  keyspace: {linearizable: true, n: 2, atomicity: best_effort}
  keyspaces:
    - {name: second, prefix: "nv:1", linearizable: true, n: 2}
  partitions: 2
  vnodes: 4
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 81ms
  suspect_after: 290ms
  dead_after: 200ms
  reconnect_after: 24ms
  hedge_after: 0
  handoff_interval: 260ms
  anti_entropy_interval: 180ms
  read_repair: false
  restart_after_halt: 130ms
  store:
    sync: always
    sync_interval: 500ms
    log_segment: 16KiB
    memtable: 16KiB
    table: 32KiB
    cache: 128KiB
    log_spares: 2
  auto_commit_after: 430ms
  scrub_interval: 1100ms
network: {connection_timeout: 790ms, link: {latency: {low: 10ms}}}
disk:
  write_latency: {low: 1500us}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: a, count: 4, key_prefix: "nv:", keys: 1, context: last}
  - {name: b, count: 3, timeout: 2600ms, key_prefix: "nv:", keys: 1, context: last, request: {r: 1}}
  - {name: eraser, count: 2, key_prefix: eraser, keys: 20}
  - {name: guided, count: 2, key_prefix: guided, keys: 8}
operations:
  - {at: 300ms, client: guided2, node: n4, set: guided6, size: 100}
  - {at: 2153070226ns, client: b3, node: n2, get: "nv:0"}
  - {at: 2747444771ns, client: eraser2, node: n2, set: eraser16, size: 200, ttl: 240ms}
  - {at: 3972818198ns, client: b3, node: n1, pttl: "nv:0"}
  - {at: 4049550195ns, client: eraser1, node: n1, remove: eraser5}
  - {at: 4071818439ns, client: guided2, node: n3, get: guided6}
  - {at: 4106688915ns, client: b2, node: n2, decr: "nv:0", by: 99}
  - {at: 4128758627ns, client: a3, node: n3, scan: "nv:0"}
  - {at: 4162042362ns, client: eraser2, node: n1, remove: eraser8}
faults:
  - {at: 530ms, kind: crash, nodes: n4, for: 4200ms}
  - {at: 952ms, kind: log_missing, nodes: n3, for: 58ms, when: {mark: session_reply_cut}}
  - {at: 1024ms, kind: reweigh, nodes: n3}
  - {at: 1028ms, kind: disk, nodes: n3, for: 98ms, disk: {capacity: 4KiB, reports_free_space: true}}
  - {at: 1329ms, kind: log_missing, nodes: n3, for: 390ms, when: {mark: keys_refiled, delay: 770us}}
  - {at: 1490ms, kind: log_missing, nodes: n3, for: 290ms}
  - at: 1501ms
    kind: disk
    nodes: n3
    for: 340ms
    disk: {capacity: 48KiB, reports_free_space: true}
  - {at: 1625ms, kind: cut, from: "n1 n3", to: "n1 n2 n3 n4"}
  - at: 1647ms
    kind: log_missing
    nodes: n3
    for: 390ms
    when: {mark: read_of_unlogged, delay: 5300us}
  - {at: 1829ms, kind: audit, operation: get}
  - at: 1856ms
    kind: log_missing
    nodes: n3
    for: 19ms
    when: {mark: ballot_in_hole, delay: 440us}
  - at: 1918ms
    kind: disk
    nodes: n3
    for: 380ms
    disk: {read_error: 1/1}
    when: {mark: gc_knowledge_adopted}
  - {at: 2282ms, kind: log_missing, nodes: n3, for: 380ms}
  - {at: 2290ms, kind: cut, from: n4, to: n2}
  - at: 2318ms
    kind: disk
    nodes: n3
    for: 380ms
    disk: {capacity: 48KiB, reports_free_space: true}
  - {at: 2374ms, kind: cut, from: n1, to: n2}
  - at: 2437ms
    kind: log_missing
    nodes: n3
    for: 14ms
    when: {mark: query_link_lost, delay: 1500us}
  - {at: 2522ms, kind: disk, nodes: n3, for: 12ms, disk: {bandwidth: 16KiB}}
  - {at: 2735ms, kind: disk, nodes: n3, for: 160ms, disk: {capacity: 4KiB}}
  - {at: 2741ms, kind: cut, from: "n1 n2 n3 n4", to: n2}
  - {at: 2912ms, kind: cut, from: n4, to: "n1 n2 n3 n4"}
  - {at: 2993ms, kind: log_missing, nodes: n3, for: 220ms}
  - {at: 3265ms, kind: cut, from: n3, to: n4}
  - {at: 3410ms, kind: disk, nodes: n3, for: 110ms, disk: {misdirected_write: 1/20}}
  - {at: 5s, kind: audit}
expect: {sample_every: 66ms, activity: off, marks: [ownership_interrupted]}
