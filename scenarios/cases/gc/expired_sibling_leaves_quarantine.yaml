# Expiry passes over a key whose only copy is in quarantine. A write then frees the key, and keeps
# the expired sibling. Its entry in the index of deadlines stays the same, but needs another visit.
# proof: engine/node/replica/gc/expiry.c
# - due == 0 || due >= expiry->first_due
# + true
name: expired_sibling_leaves_quarantine
seed_offset: 314473
duration: 29188777512ns
converge_within: 375s
cluster:
  limits: {inline_value: 2KiB}
  nodes: 3
  keyspace:
    n: 1
    r: 1
    w: 1
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 1
  request_timeout: 1s
  gossip_interval: 400ms
  suspect_after: 1100ms
  dead_after: 1300ms
  hedge_after: 295ms
  handoff_interval: 900ms
  anti_entropy_interval: 3250ms
  read_repair: false
  restart_after_halt: 1050ms
  store:
    sync: never
    sync_interval: 1300ms
    log_segment: 16KiB
    cache: 0
    memtable: 4
    table: 1KiB
    block: 32
    compression: none
  reconnect_after: 330ms
  fixed_limits: {block_waiters: 1}
network: {connection_timeout: 6s, link: {latency: {low: 28ms}}}
disk: {sync_latency: {low: 2500us, high: 46500us}, unsynced: lost, read_latency: {low: 13750us}}
clients:
  - {name: a, count: 3, key_prefix: "oa:", keys: 30, context: none}
  - {name: b, count: 3, timeout: 5s, key_prefix: "oa:", keys: 30, context: none, request: {w: 1}}
  - {name: side, count: 2, key_prefix: side, keys: 100}
  - {name: crowd, count: 5, key_prefix: crowd, keys: 30}
operations:
  - {at: 2150189190ns, client: b1, node: n1, put: "oa:6", size: 800, ttl: 7s}
  - {at: 4538722155ns, client: side2, node: n1, set: side1, size: 800}
  - {at: 6105821282ns, client: b2, node: n2, put: "oa:6", size: 800, ttl: 7s}
  - {at: 6833893964ns, client: a2, node: n2, read: "oa:29"}
  - {at: 8314088990ns, client: b1, node: n1, expire: "oa:8", ttl: 7s}
  - {at: 11468053547ns, client: side2, node: n2, get: side1}
  - {at: 14903945955ns, client: side2, node: n1, set: side8, size: 800}
  - {at: 15104997508ns, client: b1, node: n1, read: "oa:8"}
  - {at: 16723401134ns, client: b1, node: n1, read: "oa:6"}
  - {at: 17359075751ns, client: a2, node: n2, put: "oa:29", size: 800, ttl: 750ms}
  - {at: 24632063176ns, client: a2, node: n2, put: "oa:8", size: 800, ttl: 750ms}
  - {at: 24791087377ns, client: b2, node: n2, put: "oa:6", size: 800, ttl: 7s}
  - {at: 27495955668ns, client: a2, node: n2, put: "oa:29", size: 800, ttl: 750ms}
  - {at: 27677971919ns, client: a2, node: n2, put: "oa:29", size: 800, ttl: 750ms}
  - {at: 27859988170ns, client: a2, node: n2, put: "oa:29", size: 800, ttl: 750ms}
faults:
  - {at: 9141012337ns, kind: suspend, nodes: n3, for: 784335202ns}
  - at: 9841497538ns
    kind: link
    from: "n1 n2 n3"
    to: n3
    for: 2871047459ns
    one_way: true
    link: {flip: 1/4}
  - {at: 10476160813ns, kind: bad_sector, nodes: n3}
  - {at: 15343660612ns, kind: disk, nodes: n3, for: 308750002ns, disk: {capacity: 64KiB}}
  - {at: 16758114999ns, kind: pause, nodes: n2, for: 276250001ns}
  - at: 17504068909ns
    kind: link
    from: "n1 n2 n3"
    to: "n1 n2 n3"
    for: 2185578582ns
    link: {loss: 1/16}
  - at: 18529106520ns
    kind: link
    from: "n1 n2 n3"
    to: "n1 n2 n3"
    for: 900540968ns
    one_way: true
    link: {loss: 1/16}
  - {at: 19072147485ns, kind: bit_rot, nodes: n3, bits: 20}
  - at: 19575897489ns
    kind: link
    from: "n1 n2 n3"
    to: "n1 n2 n3"
    for: 2784993101ns
    link: {loss: 1/16}
  - {at: 21259526290ns, kind: disk, nodes: n3, for: 552501ns, disk: {capacity: 4KiB}}
  - {at: 23778225777ns, kind: link, from: n1, to: n2, for: 529126648ns, link: {flip: 1/4}}
  - at: 24177352422ns
    kind: link
    from: "n1 n2 n3"
    to: n3
    for: 1918264792ns
    one_way: true
    link: {latency: {low: 1s}}
  - at: 25299367208ns
    kind: link
    from: n1
    to: "n1 n2 n3"
    for: 195000001ns
    link: {latency: {low: 750ms}}
  - {at: 25559367210ns, kind: audit, operation: pttl}
  - at: 25689367211ns
    kind: link
    from: "n1 n2 n3"
    to: n3
    for: 1227121700ns
    link: {latency: {low: 1950ms}}
  - at: 27078988912ns
    kind: disk
    nodes: n2
    for: 1784788599ns
    disk: {write_latency: {low: 550ms}}
expect:
  availability: off
  activity: off
  marks: [peer_restart_voids_sessions]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
