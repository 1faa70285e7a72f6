# n3 loses a key unnoticed, and gets an older copy with its own earlier writes. It must verify its
# leaf and take a new actor, or its next write supersedes the lost one on all replicas.
# proof: engine/node/replica/merge_objects.c
# - return !merge->found && vector_counter(
# + return false && vector_counter(
name: hidden_key_loses_a_sibling
seed_offset: 552974
duration: 3542142438ns
converge_within: 190800ms
cluster:
  forms_first: false
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n2, clock: {offset: -2s}}
  keyspace: {n: 2, r: 1, w: 2, dw: 2, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 2
  vnodes: 4
  placement: ring
  request_timeout: 200ms
  gossip_interval: 55ms
  suspect_after: 230ms
  dead_after: 200ms
  hedge_after: 98ms
  handoff_interval: 180ms
  anti_entropy_interval: 110ms
  read_repair: false
  restart_after_halt: 160ms
  store:
    sync: always
    sync_interval: 69ms
    log_segment: 16KiB
    table: 512
    memtable: 1KiB
    block: 128
    cache: 0
  reconnect_after: 43ms
  auto_commit_after: 320ms
  limits: {inline_value: 64}
  scrub_interval: 1500ms
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 2ms, high: 36ms}}}
  connection_timeout: 500ms
  link: {latency: {low: 1200us}}
disk:
  unsynced: lost
  sync_latency: {low: 1ms, high: 14ms}
  write_latency: {low: 100us, high: 5400us}
clients:
  - {name: a, count: 4, key_prefix: "px:", keys: 1, context: none}
  - {name: b, count: 4, timeout: 53ms, key_prefix: "px:", keys: 1, context: fresh}
  - {name: eraser, count: 1, key_prefix: eraser, keys: 30}
  - {name: side, count: 1, key_prefix: side, keys: 100}
  - {name: guided, count: 2, key_prefix: guided, keys: 8}
operations:
  - {at: 241400283ns, client: b4, node: n4, read: "px:0"}
  - {at: 241644662ns, client: a4, node: n2, delete: "px:0"}
  - {at: 241906108ns, client: a2, node: n2, put: "px:0", size: 30484}
  - {at: 242008032ns, client: a3, node: n3, delete: "px:0"}
  - {at: 242015474ns, client: b2, node: n1, put: "px:0"}
  - {at: 242077073ns, client: b3, node: n4, put: "px:0"}
  - {at: 242368249ns, client: b1, node: n4, put: "px:0"}
  - {at: 1221245356ns, client: b2, node: n3, put: "px:0"}
  - {at: 1249162645ns, client: a2, node: n2, put: "px:0", size: 519105}
  - {at: 1295389640ns, client: a4, node: n2, read: "px:0"}
  - {at: 1373945142ns, client: a4, node: n1, delete: "px:0"}
  - {at: 1383219833ns, client: a3, node: n1, delete: "px:0"}
  - {at: 1384503958ns, client: b4, node: n1, put: "px:0"}
  - {at: 1610371754ns, client: b2, node: n2, put: "px:0", size: 11564}
  - {at: 1620561573ns, client: a1, node: n1, put: "px:0", size: 12719}
  - {at: 1650377526ns, client: a3, node: n4, delete: "px:0"}
  - {at: 1730948170ns, client: b3, node: n3, put: "px:0", size: 2024}
  - {at: 1732938233ns, client: a2, node: n2, put: "px:0", size: 22}
  - {at: 1929891593ns, client: b4, node: n1, delete: "px:0"}
  - {at: 1947402673ns, client: b1, node: n1, read: "px:0"}
  - {at: 1985897146ns, client: a1, node: n4, delete: "px:0"}
faults:
  - at: 1372282286ns
    kind: settings
    nodes: "n2 n4"
    for: 33213758ns
    how: power
    cluster: {store: {sync: always, memtable: 8KiB, compression: none}}
  - {at: 1670919512ns, kind: wrong_tree, nodes: n3, for: 383294527ns}
expect:
  sample_every: 34ms
  progress_suffices: true
  activity: off
  marks: [leaf_verified]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
