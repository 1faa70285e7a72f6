# A write left out a replica that was behind, and waited for a paused fallback until its time was
# over.
name: spared_replica_and_silent_fallback
duration: 6224371385ns
converge_within: 204s
seed_offset: 129454
cluster:
  clock_bound: 0
  nodes: 5
  keyspace: {n: 2, r: 2, w: 2, dw: 2, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 1
  vnodes: 4
  placement: balanced
  request_timeout: 330ms
  gossip_interval: 130ms
  suspect_after: 680ms
  dead_after: 520ms
  reconnect_after: 52ms
  hedge_after: 1900us
  handoff_interval: 140ms
  anti_entropy_interval: 400ms
  read_repair: false
  restart_after_halt: 470ms
  store: {sync: always, sync_interval: 180ms, log_segment: 16KiB, memtable: 8KiB, table: 8KiB}
  scan: cluster
  founders: 3
network: {connection_timeout: 720ms, link: {latency: {low: 1100us}}}
disk:
  sync_latency: {low: 13ms}
  write_latency: {low: 12ms}
  unsynced: lost
  read_latency: {low: 100us}
clients:
  - {name: a, count: 6, key_prefix: "af:", keys: 20, context: last}
  - {name: b, count: 6, timeout: 6s, key_prefix: "af:", keys: 20, context: last}
  - {name: flow, count: 3, key_prefix: "af:f", keys: 100}
operations:
  - {at: 1103456ns, client: flow2, node: n4, set: "af:f0"}
  - {at: 2672021ns, client: flow1, node: n3, set: "af:f1", size: 16}
  - {at: 3173935ns, client: flow3, node: n5, set: "af:f2"}
  - {at: 11488512ns, client: flow2, node: n2, set: "af:f2", size: 16}
  - {at: 15631553ns, client: flow3, node: n4, set: "af:f2"}
  - {at: 38051536ns, client: flow3, node: n1, get: "af:f2"}
  - {at: 242458938ns, client: flow1, node: n3, set: "af:f0", size: 16}
  - {at: 384877978ns, client: flow3, node: n2, get: "af:f2"}
  - {at: 440ms, client: a4, node: n1, set: "af:5", size: 100}
  - {at: 440ms, client: b3, node: n1, set: "af:8", size: 100}
  - {at: 440316580ns, client: flow3, node: n2, set: "af:f3", size: 16}
  - {at: 441708347ns, client: flow1, node: n3, set: "af:f2", size: 16}
  - {at: 443401850ns, client: flow2, node: n2, set: "af:f4", size: 16}
  - {at: 453044us, client: b5, node: n1, get: "af:8"}
  - {at: 455245us, client: b5, node: n2, get: "af:8"}
  - {at: 457446us, client: b5, node: n3, get: "af:8"}
  - {at: 1147384546ns, client: flow1, node: n2, set: "af:f5"}
  - {at: 1571860145ns, client: flow2, node: n3, set: "af:f3"}
  - {at: 1667360245ns, client: flow3, node: n4, set: "af:f7"}
  - {at: 3550642708ns, client: flow2, node: n4, set: "af:f7"}
  - {at: 3551718089ns, client: flow1, node: n1, set: "af:f7", size: 16}
  - {at: 3552548555ns, client: flow3, node: n1, get: "af:f5"}
  - {at: 3553926630ns, client: flow2, node: n2, set: "af:f7", size: 16}
  - {at: 3577193889ns, client: flow3, node: n4, set: "af:f4"}
  - {at: 3577944us, client: a1, node: n3, set: "af:5", size: 9216}
  - {at: 3590971060ns, client: flow3, node: n1, set: "af:f8", size: 16}
  - {at: 3603944us, client: a5, node: n1, set: "af:8", size: 100}
  - {at: 3603961us, client: b5, node: n4, set: "af:8"}
  - {at: 3604444us, client: a6, node: n3, set: "af:8", size: 100}
  - {at: 3606162us, client: b5, node: n2, set: "af:8", size: 100}
  - {at: 3611384us, client: a4, node: n2, set: "af:8", size: 100}
  - {at: 3631534us, client: a2, node: n3, set: "af:8", size: 100}
  - {at: 3715860us, client: a1, node: n1, get: "af:7"}
  - {at: 3734499576ns, client: flow3, node: n1, set: "af:f9", size: 16}
  - {at: 3765880us, client: a4, node: n3, get: "af:5"}
  - {at: 3765941738ns, client: a5, node: n4, set: "af:8"}
  - {at: 3767046738ns, client: a6, node: n5, set: "af:8"}
  - {at: 3768142738ns, client: a5, node: n1, get: "af:8"}
  - {at: 3776534us, client: b2, node: n3, set: "af:8", size: 100}
  - {at: 3790049797ns, client: flow3, node: n1, set: "af:f10", size: 16}
  - {at: 3791087814ns, client: flow2, node: n2, set: "af:f11", size: 16}
  - {at: 3791280341ns, client: flow1, node: n1, get: "af:f11"}
  - {at: 3797625282ns, client: flow1, node: n1, get: "af:f9"}
  - {at: 3814580934ns, client: flow1, node: n1, set: "af:f12", size: 16}
  - {at: 3904441120ns, client: flow3, node: n1, set: "af:f12", size: 16}
  - {at: 3923247946ns, client: flow2, node: n2, set: "af:f13", size: 16}
  - {at: 3956990596ns, client: flow1, node: n1, get: "af:f8"}
  - {at: 3964171201ns, client: a2, node: n4, set: "af:17"}
  - {at: 4098759us, client: a6, node: n2, set: "af:17", size: 9216}
  - {at: 4098759us, client: b2, node: n4, put: "af:8"}
  - {at: 4100559us, client: a1, node: n5, delete: "af:8"}
  - {at: 4100559us, client: b5, node: n2, remove: "af:17"}
  - {at: 4100960us, client: b2, node: n2, put: "af:8", size: 100}
  - {at: 4102765us, client: b5, node: n1, remove: "af:17"}
  - {at: 4114939us, client: b1, node: n5, read: "af:8"}
  - {at: 4114939us, client: a4, node: n3, get: "af:17"}
  - {at: 4117140us, client: b1, node: n1, read: "af:8"}
  - {at: 4119341us, client: b1, node: n4, read: "af:8"}
  - {at: 4634083564ns, client: flow3, node: n3, get: "af:f10"}
  - {at: 5034120359ns, client: flow2, node: n1, get: "af:f10"}
  - {at: 5034373036ns, client: flow3, node: n1, get: "af:f32"}
  - {at: 5036255079ns, client: flow1, node: n4, get: "af:f28"}
  - {at: 5275792841ns, client: flow1, node: n4, set: "af:f35", size: 16}
  - {at: 5277238963ns, client: flow2, node: n1, set: "af:f36", size: 16}
  - {at: 5429732684ns, client: flow2, node: n1, set: "af:f39", size: 16}
  - {at: 5431523160ns, client: flow3, node: n1, set: "af:f40", size: 16}
  - {at: 5551433938ns, client: flow1, node: n1, get: "af:f39"}
  - {at: 5572991298ns, client: a6, node: n5, get: "af:17"}
  - {at: 5572991298ns, client: a4, node: n1, get: "af:17"}
  - {at: 5629541484ns, client: flow2, node: n1, get: "af:f10"}
  - {at: 5631152012ns, client: flow3, node: n1, get: "af:f39"}
  - {at: 5748656345ns, client: flow1, node: n1, set: "af:f41", size: 16}
  - {at: 5749733852ns, client: flow2, node: n1, set: "af:f42", size: 16}
  - {at: 5811066579ns, client: a1, node: n2, remove: "af:17"}
faults:
  - {at: 440ms, kind: audit, operation: scan, when: {mark: read_of_unlogged, delay: 1100us}}
  - at: 440044us
    kind: keyspaces
    cluster:
      keyspace:
        n: 3
        r: 3
        w: 3
        dw: 0
        pr: 3
        pw: 0
        sloppy: false
        strict: false
        siblings: error
  - {at: 447944us, kind: crash, nodes: "n1 n2 n3 n4 n5", for: 3101ms, how: power}
  - at: 451444us
    kind: keyspaces
    cluster: {keyspace: {n: 2, r: 2, w: 2, dw: 2, pr: 0, pw: 0, sloppy: true, strict: false}}
  - {at: 866ms, kind: crash, nodes: n3, for: 32130us, how: power}
  - {at: 888ms, kind: partition, for: 680us, groups: [n2, "n1 n3 n4 n5"], one_way: true}
  - {at: 3587944us, kind: join, nodes: n4}
  - {at: 3629834us, kind: audit}
  - {at: 3731534us, kind: replace, from: n2, to: n5}
  - {at: 3795834us, kind: audit}
  - at: 3961890us
    kind: crash
    nodes: n1
    for: 63ms
    how: power
    when: {mark: listing_meets_new_map, node: n1}
  - {at: 4027759us, kind: audit, operation: put}
  - {at: 4052479us, kind: disk, nodes: "n1 n2 n3 n4 n5", for: 28580us, disk: {capacity: 64KiB}}
  - {at: 4106859us, kind: crash, nodes: n1, for: 26ms, how: power}
  - {at: 4920123262ns, kind: audit}
  - {at: 4927723262ns, kind: crash, nodes: n4, for: 3850us, how: power}
  - {at: 4939403262ns, kind: disk, nodes: n4, for: 104188036ns, disk: {sync_latency: {low: 840ms}}}
  - {at: 4962403262ns, kind: join, nodes: n4}
  - {at: 4994843262ns, kind: crash, nodes: "n1 n2 n3 n4 n5", for: 37748036ns, how: kill}
  - {at: 4995573262ns, kind: upgrade, nodes: "n1 n2 n3 n4 n5", for: 721us}
  - {at: 5243591298ns, kind: audit, operation: put}
  - {at: 5547191298ns, kind: crash, nodes: n4, for: 16900us, how: kill}
  - {at: 5576591298ns, kind: audit, operation: keys}
  - at: 5710718036ns
    kind: pause
    nodes: n3
    for: 402ms
    when: {mark: hint_stored_while_streaming, node: n3}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
