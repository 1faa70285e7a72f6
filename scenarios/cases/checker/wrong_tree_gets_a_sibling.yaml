# n1 silently loses a value, and then stores a sibling of it. Until it verifies that leaf, it
# believes that it has all old writes of the key. It must discard nothing by that belief.
# proof: harness/judge/claims/claims_watermark.c
# - version->is_hidden &&
# + false &&
name: wrong_tree_gets_a_sibling
duration: 3069236734ns
converge_within: 206400ms
seed_offset: 285594
cluster:
  nodes: 3
  keyspace:
    n: 3
    r: 2
    w: 2
    dw: 2
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 92ms
  suspect_after: 150ms
  dead_after: 250ms
  reconnect_after: 17ms
  hedge_after: 85ms
  handoff_interval: 220ms
  anti_entropy_interval: 440ms
  read_repair: false
  restart_after_halt: 260ms
  store:
    sync: interval
    sync_interval: 1080ms
    log_segment: 64KiB
    table: 8KiB
    memtable: 1024
    cache: 1024
    block: 1024
    compression: none
  node_settings:
    - {nodes: n2, step_cost: {low: 5us, high: 1500us}}
network: {connection_timeout: 390ms, link: {latency: {low: 3800us}}}
clients:
  - {name: a, count: 3, key_prefix: "wr:", keys: 30, context: none}
  - {name: b, count: 3, key_prefix: "wr:", keys: 30, context: none}
operations:
  - {at: 521034622ns, client: b1, node: n1, put: "wr:22", size: 507402, ttl: 360ms}
  - {at: 2551504218ns, client: b1, node: n1, put: "wr:22", size: 200, ttl: 360ms}
faults:
  - {at: 734816722ns, kind: crash, nodes: "n1 n2 n3", for: 51ms, how: kill}
  - {at: 845816723ns, kind: cut, from: n1, to: "n1 n2 n3"}
  - {at: 2373816726ns, kind: crash, nodes: "n1 n2 n3", for: 18000001ns, how: power}
  - {at: 2461816728ns, kind: wrong_tree, nodes: n1, for: 590000006ns}
  - {at: 2583816731ns, kind: crash, nodes: "n1 n2 n3", for: 11000001ns, how: kill}
expect: {activity: off}
disk: {read_latency: {low: 22us}, sync_latency: {low: 2ms}, write_latency: {low: 50us}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
