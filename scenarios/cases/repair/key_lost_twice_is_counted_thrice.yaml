# n1 loses the same keys twice, and gets them back each time. The errors in its digests cancel,
# so only the number of keys tells the scrub that the tree is wrong.
# proof: engine/node/replica/scrub/tree_check.c
# - check->live_keys == 0
# + true
name: key_lost_twice_is_counted_thrice
duration: 11164558651ns
converge_within: 381s
seed_offset: 623348
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 2
  vnodes: 16
  request_timeout: 1s
  gossip_interval: 345ms
  suspect_after: 1200ms
  dead_after: 3350ms
  reconnect_after: 395ms
  hedge_after: 150ms
  handoff_interval: 650ms
  anti_entropy_interval: 3350ms
  read_repair: false
  restart_after_halt: 550ms
  store:
    sync: always
    sync_interval: 700ms
    log_segment: 16KiB
    compression: none
    memtable: 2048
    cache: 2048
    block: 2048
  node_settings:
    - {nodes: all, old_program: true}
  scrub_interval: 5s
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 4450ms, link: {latency: {low: 42ms}}, host_bandwidth: 0}
disk: {read_latency: {low: 16ms}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: a, count: 2, timeout: 115ms, key_prefix: "zl:", keys: 12, context: last}
  - name: b
    count: 7
    timeout: 18s
    key_prefix: "zl:"
    keys: 12
    context: none
    request: {r: 2, w: 2}
operations:
  - {at: 338584675ns, client: a2, node: n2, get: "zl:0"}
  - {at: 1219924603ns, client: b4, node: n3, set: "zl:10", size: 800}
  - {at: 1561051492ns, client: b5, node: n1, set: "zl:1", size: 800}
  - {at: 1703666610ns, client: b1, node: n3, set: "zl:6", size: 800}
  - {at: 1799071912ns, client: b6, node: n2, set: "zl:2", size: 800}
  - {at: 1880844760ns, client: b7, node: n2, set: "zl:9", size: 800}
  - {at: 3202621912ns, client: b3, node: n3, set: "zl:0", size: 800}
faults:
  - {at: 851833305ns, kind: slow, nodes: n2, for: 70ms, step_cost: {low: 19500us}}
  - at: 1798771912ns
    kind: partition
    for: 3850us
    groups: [marked, "n1 n2 n3"]
    when: {mark: session_pushes, delay: 160ms}
  - at: 2542621912ns
    kind: partition
    for: 80ms
    groups: [marked, "n1 n2 n3"]
    one_way: true
    when: {mark: session_pushes, delay: 31500us}
  - {at: 6805008651ns, kind: upgrade, nodes: n2, for: 1715050us}
  - {at: 7835008651ns, kind: audit}
  - {at: 8070008651ns, kind: wrong_tree, nodes: n1, for: 3094550us}
  - {at: 8520008651ns, kind: slow, nodes: "n1 n3", for: 129ms, step_cost: {low: 24500us}}
  - {at: 8640108651ns, kind: wrong_tree, nodes: n1, for: 1044200us}
  - {at: 9944389651ns, kind: slow, nodes: n3, for: 145ms, step_cost: {low: 45ms}}
expect:
  sample_every: 245ms
  activity: off
  marks: [tree_fetched_whole, recount_begun, recount_ended]
