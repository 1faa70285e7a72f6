# n3 refuses repairs until the operator accepts its loss, so n2 must back off.
# proof: engine/node/repair/exchange_terms.c
# - terms->refusals++;
# + ;
name: refused_repairs_are_sent_again
edition: 2
duration: 8764393992ns
converge_within: 191400ms
seed_offset: 732664
cluster:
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
    siblings: winner
  partitions: 2
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 60ms
  suspect_after: 280ms
  dead_after: 200ms
  handoff_interval: 190ms
  anti_entropy_interval: 180ms
  read_repair: true
  scan: cluster
  dbsize: cluster
  restart_after_halt: 390ms
  store:
    sync: never
    sync_interval: 270ms
    log_segment: 16KiB
    memtable: 2KiB
    table: 4KiB
    block: 256
    cache: 16KiB
  reconnect_after: 17ms
  hedge_after: 0
  auto_commit_after: 720ms
  limits: {inline_value: 64}
  node_settings:
    - {nodes: n1, old_program: true, old_version: 6}
network:
  connection_timeout: 630ms
  link:
    latency: {low: 3300us}
    messages:
      - kinds: "put put_reply write write_reply read read_reply"
        latency: {kind: pareto, low: 11ms, high: 4s, shape_hundredths: 100}
disk:
  queue_depth: 4
  after_sync_error: shows
  unsynced: lost
  read_latency: {low: 128us}
  write_latency: {low: 15600ns}
  sync_latency: {low: 1660us}
clients:
  - {name: a, count: 3, timeout: 87ms, key_prefix: "ow:", keys: 60, context: last}
  - {name: b, count: 4, timeout: 13ms, key_prefix: "ow:", keys: 60, context: fresh}
  - {name: eraser, count: 6, key_prefix: eraser, keys: 30}
  - {name: guided, count: 3, key_prefix: guided, keys: 8}
operations:
  - {at: 44724304ns, client: a1, node: n2, get: "ow:0"}
  - {at: 44933us, client: eraser3, node: n1, remove: eraser16}
  - {at: 305401581ns, client: eraser5, node: n2, remove: eraser21}
  - {at: 308423926ns, client: eraser6, node: n2, remove: eraser23}
  - {at: 425079911ns, client: eraser1, node: n1, set: eraser6, size: 2473}
  - {at: 491721908ns, client: b2, node: n3, incr: "ow:0"}
  - {at: 971207098ns, client: eraser5, node: n1, set: eraser23, size: 100}
  - {at: 1033262875ns, client: guided3, node: n1, set: guided0, size: 3475}
  - {at: 3255997358ns, client: eraser2, node: n3, set: eraser1, size: 100}
  - {at: 3347791017ns, client: b1, node: n1, multi: "ow:0", ttl: 46ms, by: 109}
  - {at: 5439805685ns, client: b3, node: n3, incr: "ow:0", by: 133}
  - {at: 5859519048ns, client: eraser1, node: n1, set: eraser28, size: 100}
  - {at: 5969158463ns, client: b4, node: n1, get: "ow:0"}
  - {at: 6014870310ns, client: eraser1, node: n1, remove: eraser5}
  - {at: 6015140310ns, client: eraser5, node: n1, set: eraser4, size: 100}
  - {at: 6447642223ns, client: eraser4, node: n3, remove: eraser19}
  - {at: 8663393992ns, client: a3, node: n2, get: "ow:0"}
faults:
  - {at: 491771908ns, kind: upgrade, nodes: "n1 n2 n3", for: 50us}
  - at: 492038908ns
    kind: disk
    nodes: marked
    for: 160ms
    disk: {misdirected_write: 1/20}
    when: {mark: proposal_in_doubt, delay: 6900us}
  - {at: 749258461ns, kind: cut, from: marked, to: "n1 n2 n3", when: {mark: paxos_accept_sent}}
  - at: 1000258461ns
    kind: disk
    nodes: "n1 n2 n3"
    for: 190ms
    disk: {sync_latency: {low: 4800ms}}
  - {at: 1013258461ns, kind: bit_rot, nodes: "n1 n2 n3", files: table, bits: 1}
  - {at: 1068258461ns, kind: cut, from: n3, to: n2}
  - {at: 1263258461ns, kind: raise_version}
  - {at: 1432078461ns, kind: cut, from: n2, to: n3}
  - at: 1502078461ns
    kind: keyspaces
    cluster: {keyspace: {n: 3, r: 2, w: 2, dw: 2, pr: 0, pw: 0, sloppy: false, strict: false}}
  - {at: 5027155685ns, kind: bit_rot, nodes: "n1 n3 n2", files: manifest, bits: 4}
  - {at: 5430155685ns, kind: stop, nodes: n2, for: 8100us}
  - {at: 5483255685ns, kind: stop, nodes: n3, for: 10ms}
  - at: 5718635685ns
    kind: disk
    nodes: n1
    for: 32ms
    disk: {capacity: 4KiB, reports_free_space: true}
  - {at: 6200709223ns, kind: audit}
  - {at: 7002974647ns, kind: stop, nodes: n1, for: 9867288ns}
expect: {progress_suffices: true, activity: off, marks: [drain_begun]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
