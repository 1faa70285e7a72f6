# A disputed read asks replicas to verify their leaves while the cluster is still at version 10.
# Earlier releases skip that field. Without it, the wrong tree would delete the sound copies.
# proof: engine/cluster/peer_kind.c
# - && !peer_tag_is_ignorable(tag)
name: leaf_verified_before_the_raise
edition: 2
duration: 5770872540ns
converge_within: 220200ms
seed_offset: 562992
cluster:
  nodes: 3
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 1
  vnodes: 1
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 54ms
  suspect_after: 290ms
  dead_after: 390ms
  reconnect_after: 35ms
  hedge_after: 22ms
  handoff_interval: 530ms
  anti_entropy_interval: 670ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 53ms
  store:
    sync: always
    sync_interval: 390ms
    log_segment: 16KiB
    compression: none
    memtable: 8192
    cache: 8192
    block: 8192
  limits: {hints: 4KiB, repair_rate: 64MiB}
  node_settings:
    - {nodes: n3, step_cost: {low: 5us, high: 700us}}
    - {nodes: all, old_program: true, old_version: 10}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network:
  connection_timeout: 510ms
  link:
    messages:
      - {kinds: write, latency: {kind: pareto, low: 30ms, high: 4s, shape_hundredths: 60}}
    latency: {low: 7900us}
  host_bandwidth: 0
disk: {unsynced: lost, write_latency: {low: 2ms}}
clients:
  - {name: a, count: 3, timeout: 1900ms, key_prefix: "qz:", keys: 1, context: none}
  - {name: b, count: 3, timeout: 8600us, key_prefix: "qz:", keys: 1, context: last}
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 41ms, client: a3, node: n2, delifeq: "qz:0"}
  - {at: 41ms, client: a2, node: n2, cas: "qz:0", size: 3200}
  - {at: 41ms, client: a3, node: n2, cas: "qz:0", size: 3200}
  - {at: 423413780ns, client: a1, node: n2, watch: "qz:0", size: 400}
  - {at: 500720584ns, client: side1, node: n2, remove: side7}
faults:
  - {at: 2637ms, kind: upgrade, nodes: "n1 n2 n3", for: 95ms}
  - {at: 3057797720ns, kind: suspend, nodes: n3, for: 330813258ns}
  - {at: 3199610978ns, kind: cut, from: n2, to: "n1 n2 n3"}
  - {at: 3367610978ns, kind: upgrade, nodes: n2, for: 12ms}
  - {at: 3876872540ns, kind: wrong_tree, nodes: n2, for: 600ms}
  - {at: 3962872540ns, kind: audit, operation: setnx}
expect:
  sample_every: 130ms
  activity: off
  marks: [disputed_before_raise]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
