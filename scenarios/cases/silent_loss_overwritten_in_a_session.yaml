# n3 silently loses a tombstone after its session with n5 has compared the trees, and stores the key
# again before the session ends. The checker must not expect the tombstone from that session.
name: silent_loss_overwritten_in_a_session
duration: 12273378558ns
converge_within: 220800ms
seed_offset: 4758
cluster:
  nodes: 6
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 1
  vnodes: 16
  request_timeout: 400ms
  gossip_interval: 190ms
  suspect_after: 340ms
  dead_after: 920ms
  reconnect_after: 114ms
  hedge_after: 100ms
  handoff_interval: 400ms
  anti_entropy_interval: 680ms
  read_repair: true
  scan: cluster
  restart_after_halt: 128ms
  store:
    sync: interval
    sync_interval: 400ms
    log_segment: 64KiB
    table: 4KiB
    memtable: 4KiB
    block: 512
    cache: 1KiB
  founders: 5
  limits: {inline_value: 2KiB, row_cache: 0}
network:
  connection_timeout: 1880ms
  link:
    messages:
      - {kinds: "put write", latency: {kind: pareto, low: 56ms, high: 8s, shape_hundredths: 80}}
    latency: {low: 400us, high: 32ms}
disk:
  read_latency: {low: 2ms, high: 112ms}
  unsynced: lost
  after_sync_error: shows
  sync_latency: {low: 2ms, high: 11ms}
clients:
  - {name: a, count: 5, timeout: 3200ms, key_prefix: "zs:", keys: 60, context: fresh}
  - {name: b, count: 5, timeout: 116ms, key_prefix: "zs:", keys: 60, context: none}
operations:
  - {at: 41203101ns, client: b4, node: n3, get: "zs:14"}
  - {at: 92170556ns, client: a3, node: n3, put: "zs:0", size: 100}
  - {at: 514158774ns, client: b5, node: n4, set: "zs:3", size: 100}
  - {at: 515129038ns, client: a4, node: n4, get: "zs:5"}
  - {at: 565896610ns, client: b1, node: n6, set: "zs:0"}
  - {at: 595423709ns, client: b3, node: n2, read: "zs:18"}
  - {at: 636553044ns, client: a2, node: n2, set: "zs:4"}
  - {at: 671961260ns, client: b3, node: n2, set: "zs:32"}
  - {at: 675948506ns, client: b5, node: n4, delete: "zs:14"}
  - {at: 711133953ns, client: a3, node: n3, set: "zs:1", size: 100}
  - {at: 969701690ns, client: a5, node: n5, set: "zs:13", size: 100}
  - {at: 977164902ns, client: b2, node: n1, set: "zs:7", size: 100}
  - {at: 1021880001ns, client: a1, node: n1, put: "zs:37", size: 100}
  - {at: 1171912736ns, client: a2, node: n2, read: "zs:1"}
  - {at: 1187309833ns, client: b1, node: n6, put: "zs:23"}
  - {at: 1205126452ns, client: b4, node: n3, put: "zs:25", size: 100}
  - {at: 1307619625ns, client: a1, node: n1, read: "zs:23"}
  - {at: 1388140344ns, client: a3, node: n3, put: "zs:56", size: 100}
  - {at: 2888140344ns, client: b2, node: n1, set: "zs:16", size: 100}
  - {at: 2959693619ns, client: b3, node: n2, put: "zs:13"}
  - {at: 2962578558ns, client: a5, node: n5, remove: "zs:13"}
  - {at: 2962628558ns, client: a1, node: n1, delete: "zs:5"}
  - {at: 2962678558ns, client: b1, node: n6, read: "zs:0"}
  - {at: 2962728558ns, client: a2, node: n2, put: "zs:21"}
  - {at: 2962778558ns, client: a4, node: n4, get: "zs:14"}
  - {at: 2962878558ns, client: b4, node: n3, set: "zs:52", size: 100}
  - {at: 2963028558ns, client: b5, node: n4, set: "zs:2", size: 100}
  - {at: 2974670958ns, client: b3, node: n2, set: "zs:20"}
  - {at: 3004141344ns, client: b2, node: n1, read: "zs:41"}
  - {at: 3010006263ns, client: a2, node: n2, set: "zs:18"}
  - {at: 3078679558ns, client: b1, node: n6, remove: "zs:1"}
  - {at: 3079029558ns, client: b5, node: n4, set: "zs:4", size: 100}
  - {at: 3124516157ns, client: a1, node: n1, delete: "zs:0"}
  - {at: 3145947542ns, client: a4, node: n4, get: "zs:2"}
  - {at: 3194680558ns, client: b1, node: n6, remove: "zs:13"}
  - {at: 3230731988ns, client: b2, node: n1, set: "zs:4", size: 100}
  - {at: 3310681558ns, client: b1, node: n6, get: "zs:2"}
  - {at: 3434300485ns, client: a2, node: n2, set: "zs:28"}
  - {at: 3474748181ns, client: b3, node: n2, set: "zs:25"}
  - {at: 3481757342ns, client: b2, node: n1, put: "zs:15", size: 100}
  - {at: 3512703303ns, client: a3, node: n3, read: "zs:16"}
  - {at: 3560145897ns, client: a3, node: n3, delete: "zs:15"}
  - {at: 3586134110ns, client: a5, node: n5, set: "zs:1", size: 100}
  - {at: 3621289693ns, client: b4, node: n3, set: "zs:30", size: 100}
  - {at: 3898843423ns, client: a4, node: n4, read: "zs:0"}
  - {at: 4056791511ns, client: b4, node: n3, put: "zs:14", size: 100}
  - {at: 4069564527ns, client: a2, node: n2, set: "zs:4"}
faults:
  - {at: 400ms, kind: crash, nodes: n2, for: 4563378558ns}
  - {at: 1021930001ns, kind: reweigh, nodes: n2}
  - {at: 1022130001ns, kind: join, nodes: n6}
  - at: 1022180001ns
    kind: crash
    nodes: marked
    for: 50us
    how: kill
    when: {mark: compaction_installing, delay: 1740us}
  - {at: 1022430001ns, kind: reweigh, nodes: "n1 n2"}
  - at: 1022580001ns
    kind: crash
    nodes: marked
    for: 8338304ns
    how: kill
    when: {mark: map_synced}
  - at: 1066918305ns
    kind: partition
    for: 280ms
    groups: [marked, "n1 n2 n3 n4 n5 n6"]
    when: {mark: map_synced, delay: 1760us}
  - at: 2912478558ns
    kind: keyspaces
    cluster:
      keyspace:
        n: 3
        r: 2
        w: 2
        dw: 0
        pr: 0
        pw: 0
        sloppy: false
        strict: false
        siblings: winner
  - {at: 2962478558ns, kind: reweigh, nodes: "n3 n5"}
  - at: 3043378558ns
    kind: crash
    nodes: marked
    for: 84ms
    how: power
    when: {mark: catch_up_waits, delay: 10800us}
  - {at: 3053378558ns, kind: reweigh, nodes: n5}
  - {at: 3249378558ns, kind: join, nodes: n6}
  - {at: 4077378558ns, kind: wrong_tree, nodes: n3, for: 3400ms}
  - {at: 4187378558ns, kind: slow, nodes: n2, for: 74ms, step_cost: {low: 6400us}}
  - {at: 4429378558ns, kind: stop, nodes: n3, for: 680ms}
expect:
  progress_suffices: true
  activity: off
  marks: [write_in_doubt, session_repaired]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
