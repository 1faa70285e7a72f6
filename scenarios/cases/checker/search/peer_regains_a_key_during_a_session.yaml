# n2 silently loses a key before n3 fetches it, and gets it back from its log before n3's session
# ends. n2 has not held the key all the time, so n3 does not owe it.
# proof: harness/judge/claims/claims_sync.c
# - !ledger_was_hidden(claims->ledger, sibling->version, peer, begun) &&
# +
name: peer_regains_a_key_during_a_session
seed_offset: 902109
duration: 11200ms
converge_within: 242400ms
cluster:
  forms_first: false
  nodes: 3
  keyspace:
    n: 3
    r: 1
    w: 3
    dw: 3
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
  partitions: 16
  vnodes: 4
  request_timeout: 400ms
  gossip_interval: 138ms
  suspect_after: 480ms
  dead_after: 400ms
  reconnect_after: 134ms
  hedge_after: 24ms
  handoff_interval: 780ms
  anti_entropy_interval: 1040ms
  read_repair: true
  restart_after_halt: 100ms
  store:
    sync: interval
    sync_interval: 720ms
    log_segment: 64KiB
    memtable: 2KiB
    table: 4KiB
    block: 128
    cache: 16KiB
  auto_commit_after: 860ms
  fixed_limits: {compaction_piece: 1KiB, table_index: 32}
  scrub_interval: 5s
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: n1, clock: {offset: 500ms}}
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
network:
  connection_timeout: 4400ms
  link:
    latency: {low: 400us, high: 24ms}
    messages:
      - {kinds: write, latency: {kind: pareto, low: 19200us, high: 8s, shape_hundredths: 80}}
disk: {sync_latency: {low: 54ms}, unsynced: lost, sector: 64}
clients:
  - {name: a, count: 3, timeout: 6800ms, key_prefix: "hu:", keys: 80, context: none}
  - {name: b, count: 3, key_prefix: "hu:", keys: 80, context: fresh, request: {dw: 1}}
  - {name: loader, count: 10, key_prefix: loader, keys: 200}
operations:
  - {at: 277831085ns, client: b3, node: n3, getset: "hu:53", size: 100}
  - {at: 277931685ns, client: a2, node: n2, getset: "hu:29", size: 100}
  - {at: 278ms, client: loader1, node: n2, set: loader0, size: 400}
  - {at: 278ms, client: loader2, node: n3, set: loader1, size: 400}
  - {at: 278ms, client: loader3, node: n3, set: loader2, size: 400}
  - {at: 278ms, client: loader4, node: n3, set: loader3, size: 400}
  - {at: 278ms, client: loader5, node: n3, set: loader2, size: 400}
  - {at: 278ms, client: loader6, node: n2, set: loader4, size: 400}
  - {at: 278ms, client: loader7, node: n1, set: loader5, size: 400}
  - {at: 278ms, client: loader8, node: n1, set: loader6, size: 400}
  - {at: 278ms, client: loader9, node: n1, set: loader7, size: 400}
  - {at: 278ms, client: loader10, node: n2, set: loader8, size: 400}
  - {at: 278375406ns, client: a3, node: n3, merge: "hu:37"}
  - {at: 278389256ns, client: b2, node: n2, get: "hu:46"}
  - {at: 278396424ns, client: b1, node: n1, decr: "hu:73", by: 11}
  - {at: 340209940ns, client: a1, node: n1, getset: "hu:43", size: 100}
  - {at: 465380609ns, client: loader10, node: n3, set: loader9, size: 400}
  - {at: 477783996ns, client: loader2, node: n2, set: loader10, size: 400}
  - {at: 478042962ns, client: loader1, node: n1, set: loader11, size: 400}
  - {at: 518514019ns, client: loader4, node: n3, set: loader12, size: 400}
  - {at: 518981337ns, client: loader5, node: n2, set: loader13, size: 400}
  - {at: 543385821ns, client: loader8, node: n2, set: loader14, size: 400}
  - {at: 573133934ns, client: loader7, node: n3, set: loader9, size: 400}
  - {at: 609043136ns, client: a3, node: n3, getset: "hu:50", size: 100}
  - {at: 636811122ns, client: loader3, node: n3, set: loader15, size: 400}
  - {at: 650284648ns, client: loader9, node: n2, set: loader10, size: 400}
  - {at: 696536616ns, client: loader5, node: n1, set: loader16, size: 400}
  - {at: 703596274ns, client: b2, node: n2, get: "hu:68"}
  - {at: 718711245ns, client: a1, node: n1, multi: "hu:40", ttl: 1s, by: 26}
  - {at: 741401005ns, client: loader8, node: n1, set: loader18, size: 400}
  - {at: 748603039ns, client: b1, node: n1, get: "hu:67"}
  - {at: 783493296ns, client: loader7, node: n2, set: loader18, size: 400}
  - {at: 785998599ns, client: loader10, node: n1, set: loader7, size: 400}
  - {at: 787612060ns, client: loader3, node: n1, set: loader10, size: 400}
  - {at: 800197130ns, client: a2, node: n2, merge: "hu:5"}
  - {at: 830245701ns, client: loader9, node: n2, set: loader17, size: 400}
  - {at: 1109630342ns, client: loader6, node: n3, set: loader12, size: 400}
  - {at: 1130475377ns, client: b2, node: n2, get: "hu:67"}
faults:
  - {at: 966ms, kind: wrong_tree, nodes: n2, for: 340ms}
  - at: 1024ms
    kind: settings
    nodes: n2
    for: 28ms
    how: power
    cluster: {anti_entropy_interval: 560ms, read_repair: false}
  - {at: 1258ms, kind: disk, nodes: "n1 n3", for: 150ms, disk: {capacity: 64KiB}}
expect:
  progress_suffices: true
  activity: off
  marks: [restarted, update_owner_lost, log_tail_rewritten]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
