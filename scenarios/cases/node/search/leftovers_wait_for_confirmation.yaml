# n2 loses the end of its log, and with it the drop of a partition. It may not repeat that drop
# while it is unconfirmed, but must do so afterwards.
# proof: engine/node/node.c
# - holdings_resume_clean_up(node);
name: leftovers_wait_for_confirmation
seed_offset: 994631
duration: 17508866243ns
converge_within: 6m
cluster:
  nodes: 4
  keyspace: {n: 2, r: 1, w: 2, dw: 2, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 4
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 260ms
  suspect_after: 1400ms
  dead_after: 1150ms
  reconnect_after: 100ms
  hedge_after: 0
  handoff_interval: 3s
  anti_entropy_interval: 1200ms
  read_repair: true
  restart_after_halt: 320ms
  store:
    sync: interval
    sync_interval: 195ms
    log_segment: 64KiB
    memtable: 8192
    cache: 8192
    block: 8192
    compression: none
  auto_commit_after: 1450ms
  scrub_interval: 4750ms
  node_settings:
    - {nodes: all, old_program: true}
  founders: 2
network: {connection_timeout: 10s, link: {latency: {low: 14500us}}}
disk:
  unsynced: drawn
  sync_latency: {low: 320us}
  read_latency: {low: 12500us}
  write_latency: {low: 50us}
clients:
  - name: a
    count: 4
    in_flight: 1024
    key_prefix: "nv:"
    keys: 200
    context: fresh
    request: {r: 2, w: 2}
  - name: b
    count: 4
    in_flight: 1024
    timeout: 15500ms
    key_prefix: "nv:"
    keys: 200
    context: last
  - {name: side, count: 2, key_prefix: side, keys: 100}
  - {name: crowd, count: 5, key_prefix: crowd, keys: 30}
  - {name: guided, count: 2, key_prefix: guided, keys: 8}
operations:
  - {at: 124290095ns, client: b3, node: n1, set: "nv:197", size: 1048576}
faults:
  - {at: 2133963838ns, kind: upgrade, nodes: "n1 n2 n3 n4", for: 355ms}
  - at: 2709044838ns
    kind: partition
    for: 425ms
    groups: [marked, "n1 n2 n3 n4"]
    one_way: true
    when: {mark: hints_already_inherited, delay: 1400us}
  - at: 3494044838ns
    kind: pause
    nodes: n2
    for: 1100ms
    when: {mark: manifest_torn, delay: 21ms}
  - at: 3634044838ns
    kind: pause
    nodes: n2
    for: 90ms
    when: {mark: plan_check_begun, delay: 60ms}
  - {at: 3699044838ns, kind: join, nodes: n3}
  - {at: 4579044838ns, kind: pause, nodes: n2, for: 5225642745ns, when: {mark: gc_knowledge_raised}}
  - {at: 4929044838ns, kind: log_shortened, nodes: n2, for: 1s, when: {mark: write_in_doubt}}
  - {at: 6839287583ns, kind: join, nodes: n4}
  - {at: 6969287583ns, kind: raise_version}
  - {at: 7574287583ns, kind: pause, nodes: n2, for: 400050us}
  - {at: 8234437583ns, kind: log_shortened, nodes: n2, for: 105ms}
  - {at: 8269437583ns, kind: pause, nodes: n2, for: 1535100us}
  - {at: 8519437583ns, kind: partition, for: 650ms, groups: ["n1 n3 n4", n2], one_way: true}
  - {at: 9804437583ns, kind: partition, for: 300us, groups: ["n1 n2", "n3 n4"], one_way: true}
expect:
  sample_every: 275ms
  activity: off
  marks: [value_table_dropped, damage_repaired]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
