# A round of an admission window ended in the instant in which a request had entered, and a check
# of the engine failed.
# proof: engine/node/coordinator/admission/window.c
# - ticket.round == window->round
# + !instant_before(ticket.at, window->round_began)
name: round_ends_as_a_request_enters
duration: 2879327us
converge_within: 4m
seed_offset: 402278
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 1
  vnodes: 1
  request_timeout: 77ms
  gossip_interval: 160ms
  suspect_after: 1800ms
  dead_after: 750ms
  reconnect_after: 83ms
  hedge_after: 11ms
  handoff_interval: 62ms
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 160ms
  store:
    sync: always
    sync_interval: 100ms
    log_segment: 16KiB
    memtable: 4096
    cache: 4096
    block: 4096
  node_settings:
    - {nodes: n2, clock: {offset: 360ms}}
    - {nodes: n1, clock: {offset: 3600ms}}
network: {connection_timeout: 19s, link: {latency: {low: 300us}}}
clients:
  - {name: a, count: 6, key_prefix: "gc:", keys: 20, context: fresh}
  - {name: b, count: 4, timeout: 19ms, key_prefix: "gc:", keys: 20, context: none}
operations:
  - {at: 220250us, client: a3, node: n1, put: "gc:14", size: 100}
  - {at: 2336250us, client: b3, node: n1, delete: "gc:3"}
  - {at: 2339245397ns, client: a6, node: n3, delete: "gc:10"}
faults:
  - {at: 220170us, kind: stop, nodes: n3, for: 1330540us}
  - {at: 220200us, kind: link, from: n3, to: "n1 n2 n3", for: 2582127us, link: {flip: 1/10}}
  - {at: 660090us, kind: leave, nodes: n1}
  - {at: 1638710us, kind: partition, for: 1163617us, groups: ["n1 n2", n3]}
  - {at: 2212890us, kind: disk_snapshot, nodes: n1, for: 12ms}
  - {at: 2669390us, kind: disk_rollback, nodes: n1, for: 126400us}
  - {at: 2749527us, kind: audit}
expect: {activity: off, check_each_step: true}
disk: {unsynced: lost}
