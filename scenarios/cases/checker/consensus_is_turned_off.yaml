# While the mode is turned off, only the replicas from before need a majority.
# proof: harness/judge/claims/ballots.c
# - (will_be || !was) && !has_most
# + !has_most
name: consensus_is_turned_off
seed_offset: 218147
duration: 3786740842ns
converge_within: 194400ms
cluster:
  nodes: 5
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 1
  vnodes: 16
  request_timeout: 50ms
  gossip_interval: 52ms
  suspect_after: 290ms
  dead_after: 530ms
  reconnect_after: 17ms
  hedge_after: 79ms
  handoff_interval: 130ms
  anti_entropy_interval: 240ms
  read_repair: true
  restart_after_halt: 240ms
  store:
    sync: always
    sync_interval: 200ms
    log_segment: 16KiB
    memtable: 512
    table: 16KiB
    block: 64
    cache: 0
  node_settings:
    - {nodes: n1, weight: 8}
  founders: 4
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
network: {connection_timeout: 450ms, link: {latency: {low: 288us}}}
disk:
  write_latency: {low: 100us, high: 5300us}
  read_latency: {low: 1ms, high: 26ms}
  unsynced: lost
  sync_latency: {low: 5500us}
clients:
  - {name: a, count: 6, key_prefix: "qo:", keys: 60, context: fresh, request: {pr: 1, pw: 1}}
  - {name: b, count: 4, timeout: 6300ms, key_prefix: "qo:", keys: 60, context: fresh}
operations:
  - {at: 160661759ns, client: b1, node: n5, incr: "qo:0"}
  - {at: 180500163ns, client: a4, node: n2, watch: "qo:0", size: 100, ttl: 29ms}
  - {at: 1180500163ns, client: b3, node: n2, watch: "qo:0", size: 100, ttl: 380ms}
  - {at: 1362881961ns, client: b1, node: n5, get: "qo:0"}
  - {at: 1402296632ns, client: b3, node: n1, incr: "qo:0", by: 22}
  - {at: 1872583904ns, client: b3, node: n2, get: "qo:0"}
  - {at: 1959531545ns, client: a1, node: n4, get: "qo:0"}
  - {at: 2104227378ns, client: a2, node: n2, cas: "qo:0", size: 100, ttl: 29ms}
  - {at: 2132352664ns, client: b3, node: n2, get: "qo:0"}
  - {at: 2253102187ns, client: a6, node: n2, expire: "qo:0", ttl: 29ms}
  - {at: 2358801377ns, client: b2, node: n1, remove: "qo:0"}
  - {at: 2579689860ns, client: b1, node: n1, watch: "qo:0", size: 100, ttl: 380ms}
  - {at: 2583325912ns, client: b1, node: n5, incr: "qo:0"}
  - {at: 2811233666ns, client: b3, node: n2, get: "qo:0"}
faults:
  - at: 1353540842ns
    kind: keyspaces
    cluster:
      keyspaces:
        - {name: second, prefix: "qo:1", linearizable: true, n: 3, atomicity: best_effort}
  - at: 1734540842ns
    kind: keyspaces
    cluster:
      keyspace:
        linearizable: false
        n: 2
        r: 2
        w: 1
        dw: 1
        pr: 0
        pw: 0
        sloppy: false
        strict: false
        atomicity: best_effort
  - {at: 2091540842ns, kind: stop, nodes: n4, for: 12ms}
  - {at: 2104540842ns, kind: reweigh, nodes: n3}
  - {at: 2114540842ns, kind: disk, nodes: n2, for: 390ms, disk: {write_latency: {low: 48ms}}}
  - {at: 2150540842ns, kind: stop, nodes: n2, for: 110ms}
  - {at: 2314540842ns, kind: keyspaces, cluster: {keyspace: {linearizable: true, n: 3}}}
  - {at: 2458540842ns, kind: partition, for: 98ms, groups: ["n1 n2 n4 n5", n3]}
  - {at: 2662540842ns, kind: partition, for: 66200us, groups: [n4, "n1 n2 n3 n5"]}
  - {at: 2666540842ns, kind: partition, for: 269200us, groups: ["n1 n2 n4 n5", n3], one_way: true}
  - {at: 2666740842ns, kind: partition, for: 170ms, groups: ["n1 n2 n4 n5", n3]}
  - {at: 2706740842ns, kind: partition, for: 280ms, groups: [n2, n3]}
expect: {activity: off, marks: [streamed_not_synced, session_voided]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
