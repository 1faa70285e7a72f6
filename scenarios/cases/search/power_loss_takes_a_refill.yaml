# n3 loses its power before it has synced its refill, so the next lost disk is the second one.
# proof: harness/run/watch/run_loss_causes.c
# - return !loss_is_durable(node);
# + return node == NULL;
name: power_loss_takes_a_refill
seed_offset: 780811
duration: 4504053695ns
converge_within: 207s
spelling: hashes
cluster:
  forms_first: false
  nodes: 4
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 4
  vnodes: 16
  request_timeout: 200ms
  gossip_interval: 52ms
  suspect_after: 220ms
  dead_after: 210ms
  reconnect_after: 45ms
  hedge_after: 57ms
  handoff_interval: 100ms
  anti_entropy_interval: 450ms
  read_repair: true
  ask_all: true
  restart_after_halt: 170ms
  store:
    sync: interval
    sync_interval: 260ms
    log_segment: 16KiB
    block: 128
    memtable: 1KiB
    table: 512
    cache: 0
  node_settings:
    - {nodes: n3, disk: {sync_latency: {low: 51ms}}}
  auto_commit_after: 100ms
  fixed_limits: {compaction_piece: 1KiB, table_index: 32}
network:
  connection_timeout: 670ms
  link:
    latency: {low: 200us, high: 4300us}
    messages:
      - {kinds: "write_reply read_reply", latency: {kind: exponential, mean: 45ms}}
disk: {read_latency: {low: 100us, high: 13ms}, unsynced: lost}
clients:
  - {name: a, count: 4, in_flight: 1024, key_prefix: "zu:", keys: 1, context: fresh}
  - {name: b, count: 4, in_flight: 1024, key_prefix: "zu:", keys: 1, context: fresh}
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 182ms, client: side1, node: n3, set: side62, size: 100}
  - {at: 277276655ns, client: b3, node: n3, get: "zu:0"}
  - {at: 291910071ns, client: b4, node: n4, setnx: "zu:0", size: 100}
  - {at: 309979067ns, client: b4, node: n4, setnx: "zu:0", size: 100}
  - {at: 329259014ns, client: b1, node: n1, setnx: "zu:0", size: 100}
  - {at: 330892495ns, client: b1, node: n1, setnx: "zu:0", size: 100}
  - {at: 343152131ns, client: a2, node: n2, setnx: "zu:0", size: 100}
  - {at: 349723434ns, client: b2, node: n2, setnx: "zu:0", size: 100}
  - {at: 351938060ns, client: b2, node: n2, setnx: "zu:0", size: 100}
  - {at: 381755880ns, client: a2, node: n2, setnx: "zu:0", size: 100}
  - {at: 396828107ns, client: b3, node: n3, setnx: "zu:0", size: 100}
  - {at: 421070931ns, client: a4, node: n4, setnx: "zu:0", size: 100}
  - {at: 425299250ns, client: b4, node: n4, setnx: "zu:0", size: 100}
  - {at: 428891352ns, client: b3, node: n3, setnx: "zu:0", size: 100}
  - {at: 433399446ns, client: b3, node: n3, setnx: "zu:0", size: 100}
  - {at: 482077032ns, client: a4, node: n4, setnx: "zu:0", size: 100}
  - {at: 482843937ns, client: b1, node: n1, setnx: "zu:0", size: 100}
  - {at: 524806214ns, client: a3, node: n3, setnx: "zu:0", size: 100}
  - {at: 553685086ns, client: b2, node: n2, get: "zu:0"}
  - {at: 570142524ns, client: b2, node: n2, setnx: "zu:0", size: 100}
  - {at: 595071083ns, client: side1, node: n2, get: side66}
  - {at: 612589735ns, client: a1, node: n1, setnx: "zu:0", size: 100}
  - {at: 623335182ns, client: b2, node: n2, get: "zu:0"}
  - {at: 637613909ns, client: b3, node: n3, scan: "zu:0"}
  - {at: 683805699ns, client: a2, node: n2, setnx: "zu:0", size: 100}
  - {at: 714489607ns, client: a4, node: n4, get: "zu:0"}
  - {at: 724198867ns, client: b1, node: n3, setnx: "zu:0", size: 100}
  - {at: 735749065ns, client: b4, node: n4, setnx: "zu:0", size: 100}
  - {at: 746000456ns, client: b2, node: n3, setnx: "zu:0", size: 100}
  - {at: 746362545ns, client: side1, node: n1, set: side88, size: 100}
  - {at: 780589221ns, client: side2, node: n2, get: side83}
  - {at: 817573323ns, client: b4, node: n4, setnx: "zu:0", size: 100}
  - {at: 848615638ns, client: b2, node: n4, setnx: "zu:0", size: 100}
  - {at: 850819731ns, client: b2, node: n4, setnx: "zu:0", size: 100}
  - {at: 878271246ns, client: b2, node: n4, scan: "zu:0"}
  - {at: 918139830ns, client: b3, node: n1, get: "zu:0"}
  - {at: 962105536ns, client: b2, node: n1, setnx: "zu:0", size: 100}
  - {at: 995631016ns, client: a2, node: n4, setnx: "zu:0", size: 100}
  - {at: 1007421386ns, client: b2, node: n3, scan: "zu:0"}
  - {at: 1010638990ns, client: a1, node: n4, setnx: "zu:0", size: 100}
  - {at: 1010893252ns, client: a3, node: n3, setnx: "zu:0", size: 100}
  - {at: 1020768017ns, client: b1, node: n2, setnx: "zu:0", size: 100}
  - {at: 1045379400ns, client: b2, node: n3, setnx: "zu:0", size: 100}
  - {at: 1069395622ns, client: a4, node: n1, setnx: "zu:0", size: 100}
  - {at: 1080154521ns, client: side1, node: n2, set: side64, size: 100}
  - {at: 1088411334ns, client: b1, node: n2, setnx: "zu:0", size: 100}
  - {at: 1107336947ns, client: a2, node: n4, setnx: "zu:0", size: 100}
  - {at: 1124455270ns, client: b3, node: n2, get: "zu:0"}
  - {at: 1130955449ns, client: b1, node: n2, setnx: "zu:0", size: 100}
  - {at: 1135387683ns, client: a2, node: n4, setnx: "zu:0", size: 100}
  - {at: 1138005041ns, client: b4, node: n1, get: "zu:0"}
  - {at: 1144381385ns, client: a4, node: n1, setnx: "zu:0", size: 100}
  - {at: 1196557881ns, client: a4, node: n1, setnx: "zu:0", size: 100}
  - {at: 1212561793ns, client: b1, node: n2, setnx: "zu:0", size: 100}
  - {at: 1253908482ns, client: side1, node: n1, set: side96, size: 100}
  - {at: 1290589221ns, client: side2, node: n3, set: side58, size: 100}
  - {at: 1330247893ns, client: a3, node: n2, setnx: "zu:0", size: 100}
  - {at: 1373194413ns, client: a4, node: n1, setnx: "zu:0", size: 100}
  - {at: 1393862771ns, client: a1, node: n4, setnx: "zu:0", size: 100}
  - {at: 1398305990ns, client: a4, node: n1, setnx: "zu:0", size: 100}
  - {at: 1428372608ns, client: b2, node: n1, setnx: "zu:0", size: 100}
  - {at: 1466120763ns, client: side1, node: n2, get: side96}
  - {at: 1479033450ns, client: a3, node: n2, setnx: "zu:0", size: 100}
  - {at: 1494315506ns, client: a3, node: n2, setnx: "zu:0", size: 100}
  - {at: 1495916941ns, client: a2, node: n4, scan: "zu:0"}
  - {at: 1498937345ns, client: a4, node: n1, scan: "zu:0"}
  - {at: 1509590712ns, client: b1, node: n2, setnx: "zu:0", size: 100}
  - {at: 1558693899ns, client: a1, node: n4, setnx: "zu:0", size: 100}
  - {at: 1575571591ns, client: side2, node: n2, set: side66, size: 100}
  - {at: 1595560061ns, client: side1, node: n3, set: side70, size: 100}
  - {at: 1600137559ns, client: a3, node: n2, setnx: "zu:0", size: 100}
  - {at: 1601003667ns, client: b1, node: n2, setnx: "zu:0", size: 100}
  - {at: 1651336433ns, client: a1, node: n4, setnx: "zu:0", size: 100}
  - {at: 1674899902ns, client: a2, node: n4, get: "zu:0"}
  - {at: 1679862500ns, client: a1, node: n4, setnx: "zu:0", size: 100}
  - {at: 1711382627ns, client: a3, node: n2, setnx: "zu:0", size: 100}
  - {at: 1714779743ns, client: b1, node: n2, setnx: "zu:0", size: 100}
  - {at: 1720016695ns, client: b3, node: n2, setnx: "zu:0", size: 100}
  - {at: 1729628578ns, client: side2, node: n3, set: side86, size: 100}
  - {at: 1750431827ns, client: a4, node: n1, get: "zu:0"}
  - {at: 1784459665ns, client: a2, node: n4, get: "zu:0"}
  - {at: 1796564093ns, client: side1, node: n4, set: side60, size: 100}
  - {at: 1802612267ns, client: b2, node: n1, setnx: "zu:0", size: 100}
  - {at: 1806335447ns, client: a2, node: n4, setnx: "zu:0", size: 100}
  - {at: 1829512920ns, client: a3, node: n2, get: "zu:0"}
  - {at: 1837066952ns, client: b3, node: n2, setnx: "zu:0", size: 100}
  - {at: 1838952690ns, client: b1, node: n2, setnx: "zu:0", size: 100}
  - {at: 1862518524ns, client: b1, node: n2, get: "zu:0"}
  - {at: 1887268119ns, client: a3, node: n2, setnx: "zu:0", size: 100}
  - {at: 1887579590ns, client: a2, node: n4, setnx: "zu:0", size: 100}
  - {at: 1899030444ns, client: a2, node: n4, setnx: "zu:0", size: 100}
  - {at: 1901830031ns, client: b4, node: n1, setnx: "zu:0", size: 100}
  - {at: 1908598417ns, client: side2, node: n3, remove: side63}
  - {at: 1909798878ns, client: a4, node: n1, setnx: "zu:0", size: 100}
  - {at: 1912855480ns, client: b1, node: n2, setnx: "zu:0", size: 100}
  - {at: 1917846382ns, client: b1, node: n2, setnx: "zu:0", size: 100}
  - {at: 1936304111ns, client: b3, node: n2, get: "zu:0"}
  - {at: 1980285568ns, client: side1, node: n1, set: side14, size: 100}
  - {at: 2014903662ns, client: a3, node: n2, setnx: "zu:0", size: 100}
  - {at: 2054291855ns, client: a3, node: n2, setnx: "zu:0", size: 100}
  - {at: 2055493679ns, client: b4, node: n1, setnx: "zu:0", size: 100}
  - {at: 2088039795ns, client: b1, node: n4, setnx: "zu:0", size: 100}
  - {at: 2092481002ns, client: b2, node: n1, get: "zu:0"}
  - {at: 2159146405ns, client: a3, node: n3, scan: "zu:0"}
  - {at: 2193552576ns, client: b2, node: n1, scan: "zu:0"}
  - {at: 2201873550ns, client: a2, node: n1, setnx: "zu:0", size: 100}
  - {at: 2209973301ns, client: a3, node: n1, setnx: "zu:0", size: 100}
  - {at: 2217107632ns, client: a1, node: n4, setnx: "zu:0", size: 100}
  - {at: 2255502168ns, client: side1, node: n4, set: side7, size: 100}
  - {at: 2264127011ns, client: b1, node: n4, setnx: "zu:0", size: 100}
  - {at: 2354782158ns, client: a1, node: n4, setnx: "zu:0", size: 100}
  - {at: 2414598417ns, client: side2, node: n2, set: side8, size: 100}
  - {at: 2441290665ns, client: b2, node: n3, setnx: "zu:0", size: 100}
  - {at: 2450258779ns, client: b2, node: n3, setnx: "zu:0", size: 100}
  - {at: 2467744160ns, client: b1, node: n4, scan: "zu:0"}
  - {at: 2504596436ns, client: b3, node: n4, get: "zu:0"}
  - {at: 2516232089ns, client: side1, node: n2, remove: side96}
  - {at: 2554439866ns, client: b4, node: n1, setnx: "zu:0", size: 100}
  - {at: 2596680138ns, client: b4, node: n2, setnx: "zu:0", size: 100}
  - {at: 2611618427ns, client: b4, node: n2, get: "zu:0"}
  - {at: 2611858351ns, client: b4, node: n2, setnx: "zu:0", size: 100}
  - {at: 2622089685ns, client: a3, node: n1, get: "zu:0"}
  - {at: 2633001182ns, client: a3, node: n1, setnx: "zu:0", size: 100}
  - {at: 2739932456ns, client: a3, node: n4, setnx: "zu:0", size: 100}
  - {at: 2740792139ns, client: b2, node: n4, setnx: "zu:0", size: 100}
  - {at: 2744663517ns, client: a3, node: n2, setnx: "zu:0", size: 100}
  - {at: 2757768465ns, client: a4, node: n3, get: "zu:0"}
  - {at: 2761188189ns, client: a4, node: n3, setnx: "zu:0", size: 100}
  - {at: 2786165418ns, client: a3, node: n2, setnx: "zu:0"}
  - {at: 2846531148ns, client: a4, node: n3, setnx: "zu:0"}
  - {at: 2861026632ns, client: a2, node: n2, setnx: "zu:0"}
  - {at: 2869636089ns, client: b3, node: n2, setnx: "zu:0"}
  - {at: 2905000632ns, client: a1, node: n4, setnx: "zu:0"}
  - {at: 2946603271ns, client: a4, node: n4, setnx: "zu:0", size: 100}
  - {at: 2958795133ns, client: a2, node: n3, get: "zu:0"}
  - {at: 3106985496ns, client: b2, node: n2, setnx: "zu:0", size: 100}
  - {at: 3132406933ns, client: b1, node: n2, get: "zu:0"}
  - {at: 3137373964ns, client: b3, node: n3, get: "zu:0"}
  - {at: 3189545549ns, client: b1, node: n2, get: "zu:0"}
  - {at: 3251034762ns, client: b4, node: n4, setnx: "zu:0", size: 100}
faults:
  - {at: 276ms, kind: crash, nodes: n1, for: 16ms, how: kill}
  - at: 393ms
    kind: link
    from: marked
    to: "n1 n2 n3 n4"
    for: 15ms
    one_way: true
    link: {latency: {low: 27ms}}
    when: {mark: forward_repeated, delay: 7700us}
  - at: 500ms
    kind: disk_absent
    nodes: marked
    for: 25ms
    when: {mark: delete_forgotten_by_merge, delay: 180us}
  - {at: 602ms, kind: crash, nodes: n1, for: 10ms, how: kill}
  - {at: 636ms, kind: crash, nodes: n2, for: 10ms, how: kill}
  - {at: 670ms, kind: crash, nodes: n3, for: 10ms, how: kill}
  - at: 684ms
    kind: disk_absent
    nodes: marked
    for: 25ms
    when: {mark: handshake_abandoned, delay: 6600us}
  - {at: 704ms, kind: crash, nodes: n4, for: 10ms, how: kill}
  - {at: 706ms, kind: crash, nodes: n1, for: 10ms, how: kill}
  - {at: 711ms, kind: disk_absent, nodes: marked, for: 300ms, when: {mark: session_postponed}}
  - {at: 764ms, kind: crash, nodes: n2, for: 10ms, how: kill}
  - at: 808ms
    kind: crash
    nodes: marked
    for: 110ms
    how: kill
    when: {mark: rival_incarnation_heard, delay: 4700us}
  - {at: 822ms, kind: crash, nodes: n3, for: 10ms, how: kill}
  - {at: 880ms, kind: crash, nodes: n4, for: 10ms, how: kill}
  - at: 909ms
    kind: link
    from: marked
    to: "n1 n2 n3 n4"
    for: 100ms
    one_way: true
    link: {loss: 1/10}
    when: {mark: actor_drawn_after_drop}
  - at: 915ms
    kind: crash
    nodes: marked
    for: 350ms
    how: power
    when: {mark: peer_restart_voids_sessions, delay: 14ms}
  - {at: 1001ms, kind: link, from: n4, to: n3, for: 72ms, one_way: true, link: {bandwidth: 16KiB}}
  - at: 1036ms
    kind: disk_absent
    nodes: marked
    for: 13ms
    when: {mark: session_voided, delay: 12ms}
  - at: 1098ms
    kind: disk_absent
    nodes: marked
    for: 390ms
    when: {mark: paxos_accept_refused, delay: 180us}
  - at: 1141ms
    kind: crash
    nodes: marked
    for: 180ms
    how: power
    when: {mark: map_unreadable, delay: 21ms}
  - at: 1147ms
    kind: disk_absent
    nodes: marked
    for: 390ms
    when: {mark: ownership_interrupted, delay: 16ms}
  - at: 1162ms
    kind: link
    from: marked
    to: "n1 n2 n3 n4"
    for: 130ms
    link: {flip: 1/10}
    when: {mark: write_acknowledged_in_move, delay: 210us}
  - at: 1322ms
    kind: disk_absent
    nodes: marked
    for: 89ms
    when: {mark: paxos_promise_carries_vote, delay: 7400us}
  - at: 1435ms
    kind: link
    from: marked
    to: "n1 n2 n3 n4"
    for: 28ms
    link: {flip: 1/10}
    when: {mark: pause_noticed, delay: 100us}
  - at: 1694ms
    kind: link
    from: marked
    to: "n1 n2 n3 n4"
    for: 200ms
    link: {bandwidth: 16KiB}
    when: {mark: promises_folded, delay: 540us}
  - {at: 2022ms, kind: crash, nodes: n3, for: 22ms, how: power}
  - {at: 2068ms, kind: link, from: n4, to: n3, for: 31ms, link: {latency: {low: 1ms, high: 17ms}}}
  - {at: 2092ms, kind: link, from: n3, to: n1, for: 53ms, link: {latency: {low: 5600us}}}
  - {at: 2350ms, kind: crash, nodes: n1, for: 10ms, how: kill}
  - {at: 2402ms, kind: crash, nodes: n2, for: 10ms, how: kill}
  - {at: 2454ms, kind: crash, nodes: n3, for: 10ms, how: kill}
  - {at: 2506ms, kind: crash, nodes: n4, for: 10ms, how: kill}
  - {at: 2567ms, kind: disk_absent, nodes: n1, for: 140ms}
  - {at: 2740082456ns, kind: crash, nodes: n2, for: 300us, how: power}
  - {at: 2761053695ns, kind: crash, nodes: n1, for: 10ms, how: kill}
  - {at: 2772053695ns, kind: crash, nodes: "n1 n2 n3 n4", for: 160ms, how: power}
  - {at: 2812053695ns, kind: crash, nodes: n2, for: 10ms, how: kill}
  - {at: 2863053695ns, kind: crash, nodes: n3, for: 10ms, how: kill}
  - {at: 2885053695ns, kind: crash, nodes: "n1 n2", for: 160ms, how: power}
  - {at: 2914053695ns, kind: crash, nodes: n4, for: 10ms, how: kill}
  - {at: 2969053695ns, kind: audit, operation: setnx}
  - {at: 3704053695ns, kind: disk_wipe, nodes: n3, for: 50ms}
  - {at: 3704053695ns, kind: crash, nodes: "n1 n2 n4", for: 50ms, how: power}
  - {at: 4104053695ns, kind: audit}
expect:
  within_fault_model: true
  progress_suffices: true
  activity: off
  marks: [gc_promise_recalled]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
