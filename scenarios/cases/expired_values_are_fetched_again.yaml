# n1 removes a hundred expired counters before n2 does, so each of its sessions fetches them and
# discards them. n2 needs a session of its own to remove them, and must get its turn.
name: expired_values_are_fetched_again
duration: 4044930us
converge_within: 264s
seed_offset: 61982
cluster:
  clock_bound: 0
  nodes: 2
  keyspace: {n: 2, r: 2, w: 1, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 1
  vnodes: 16
  request_timeout: 89ms
  gossip_interval: 140ms
  suspect_after: 250ms
  dead_after: 230ms
  hedge_after: 3700us
  handoff_interval: 1400ms
  anti_entropy_interval: 610ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 160ms
  store: {sync: always, sync_interval: 140ms, log_segment: 16KiB}
  node_settings:
    - {nodes: n1, step_cost: {low: 5us, high: 360us}}
  tcp_keepalive: 40m
network:
  connection_timeout: 12s
  link: {messages: [{kinds: put, latency: {low: 10us, high: 2200us}}]}
disk: {sync_latency: {low: 500us, high: 3300us}}
clients:
  - {name: a, count: 6, timeout: 28ms, key_prefix: "kf:", keys: 200, context: fresh}
  - {name: b, count: 6, key_prefix: "kf:", keys: 200, context: fresh}
  - {name: flow, count: 2, key_prefix: "kf:f", keys: 100}
operations:
  - {at: 1893805ns, client: flow2, node: n2, get: "kf:f0"}
  - {at: 6437883ns, client: flow1, node: n1, get: "kf:f0"}
  - {at: 8500us, client: b3, node: n2, put: "kf:72"}
  - {at: 8800us, client: a1, node: n1, read: "kf:72"}
  - {at: 10810us, client: b1, node: n2, put: "kf:72"}
  - {at: 12623480ns, client: a1, node: n2, delete: "kf:72"}
  - {at: 20073503ns, client: flow1, node: n1, incr: "kf:f0"}
  - {at: 65259354ns, client: flow2, node: n2, reset: "kf:f0"}
  - {at: 123134839ns, client: flow1, node: n1, incr: "kf:f1", by: 3}
  - {at: 175853204ns, client: flow2, node: n2, incr: "kf:f2", by: 4}
  - {at: 276430447ns, client: flow1, node: n1, reset: "kf:f2"}
  - {at: 326327688ns, client: flow1, node: n1, reset: "kf:f2"}
  - {at: 373646506ns, client: flow1, node: n1, incr: "kf:f3", by: 7}
  - {at: 379807770ns, client: flow2, node: n2, get: "kf:f3"}
  - {at: 450ms, client: b2, node: n1, put: "kf:167", size: 100, ttl: 1s, ttl_form: setex}
  - {at: 450ms, client: b5, node: n1, put: "kf:168", size: 100, ttl: 2501ms}
  - {at: 450ms, client: b6, node: n1, put: "kf:72", size: 4096, ttl: 100s, ttl_form: exat}
  - {at: 478ms, client: a6, node: n1, incr: "kf:142"}
  - {at: 478ms, client: a1, node: n2, expire: "kf:149", ttl: 3400s}
  - {at: 478ms, client: b1, node: n2, put: "kf:72", size: 100}
  - {at: 478580us, client: b5, node: n1, put: "kf:149", size: 100, ttl: 5501ms}
  - {at: 480680us, client: b3, node: n2, put: "kf:149", size: 100, ttl: 17ms}
  - {at: 480780us, client: a4, node: n1, read: "kf:149"}
  - {at: 486654066ns, client: flow2, node: n2, incr: "kf:f4", by: 16}
  - {at: 493167541ns, client: flow1, node: n1, reset: "kf:f5"}
  - {at: 550ms, client: b4, node: n1, put: "kf:72"}
  - {at: 649400us, client: a3, node: n1, setnx: "kf:149", size: 100, ttl: 970s}
  - {at: 649400us, client: b2, node: n1, put: "kf:72"}
  - {at: 651781179ns, client: flow2, node: n2, reset: "kf:f4"}
  - {at: 687280905ns, client: flow2, node: n2, reset: "kf:f6"}
  - {at: 727507209ns, client: flow1, node: n1, get: "kf:f1"}
  - {at: 728001us, client: b4, node: n2, incr: "kf:142", by: 750}
  - {at: 748400us, client: a4, node: n2, read: "kf:72"}
  - {at: 748400us, client: b3, node: n1, get: "kf:142"}
  - {at: 775870142ns, client: flow2, node: n2, get: "kf:f6"}
  - {at: 827401us, client: b2, node: n1, read: "kf:149"}
  - {at: 871005153ns, client: flow2, node: n2, reset: "kf:f7"}
  - {at: 872301131ns, client: flow1, node: n1, incr: "kf:f8", by: 23}
  - {at: 888358816ns, client: flow1, node: n1, get: "kf:f2"}
  - {at: 919211692ns, client: flow1, node: n1, multi: "kf:f9", ttl: 1s, by: 38}
  - {at: 926581983ns, client: flow2, node: n2, get: "kf:f7"}
  - {at: 953030222ns, client: flow2, node: n2, reset: "kf:f10"}
  - {at: 1053856175ns, client: flow1, node: n1, get: "kf:f8"}
  - {at: 1128910us, client: b1, node: n2, incr: "kf:142", by: 257}
  - {at: 1128910us, client: a3, node: n2, put: "kf:72", size: 100, ttl: 5001ms}
  - {at: 1128910us, client: a4, node: n2, put: "kf:149", size: 100}
  - {at: 1151137116ns, client: flow2, node: n2, multi: "kf:f11", ttl: 1s, by: 43}
  - {at: 1158910us, client: b3, node: n2, read: "kf:149"}
  - {at: 1159760us, client: a6, node: n2, read: "kf:149"}
  - {at: 1160490us, client: b1, node: n1, delete: "kf:149"}
  - {at: 1188611975ns, client: flow2, node: n2, incr: "kf:f12"}
  - {at: 1189065173ns, client: flow1, node: n1, incr: "kf:f13"}
  - {at: 1195759778ns, client: flow2, node: n2, get: "kf:f10"}
  - {at: 1197330us, client: b4, node: n2, read: "kf:149"}
  - {at: 1197330us, client: a3, node: n1, read: "kf:72"}
  - {at: 1197330us, client: b3, node: n1, pttl: "kf:142"}
  - {at: 1197957949ns, client: flow2, node: n2, multi: "kf:f12"}
  - {at: 1214121664ns, client: flow1, node: n1, incr: "kf:f4"}
  - {at: 1253906086ns, client: flow2, node: n2, get: "kf:f13"}
  - {at: 1258532133ns, client: flow1, node: n1, get: "kf:f12"}
  - {at: 1324814296ns, client: flow2, node: n2, incr: "kf:f14"}
  - {at: 1376710us, client: a4, node: n2, reset: "kf:142"}
  - {at: 1376800us, client: a1, node: n1, pttl: "kf:142", ttl_form: pxat}
  - {at: 1378700us, client: a5, node: n2, expire: "kf:142"}
  - {at: 1379170us, client: b2, node: n1, get: "kf:142"}
  - {at: 1415277235ns, client: flow2, node: n2, get: "kf:f12"}
  - {at: 1418848540ns, client: flow1, node: n1, incr: "kf:f12", by: 45}
  - {at: 1421890327ns, client: flow2, node: n2, incr: "kf:f15", by: 46}
  - {at: 1446286797ns, client: flow1, node: n1, incr: "kf:f16", by: 47}
  - {at: 1453196885ns, client: flow2, node: n2, incr: "kf:f17", by: 48}
  - {at: 1482510473ns, client: flow1, node: n1, incr: "kf:f18", by: 49}
  - {at: 1588802992ns, client: flow2, node: n2, incr: "kf:f16", by: 50}
  - {at: 1617519981ns, client: flow1, node: n1, multi: "kf:f19", ttl: 1s, by: 51}
  - {at: 1775040491ns, client: flow2, node: n2, incr: "kf:f20", by: 52}
  - {at: 1777197257ns, client: flow1, node: n1, incr: "kf:f20", by: 53}
  - {at: 1782685263ns, client: flow2, node: n2, incr: "kf:f21", by: 54}
  - {at: 1784301522ns, client: flow1, node: n1, incr: "kf:f22", by: 55}
  - {at: 1785820us, client: b1, node: n2, read: "kf:142"}
  - {at: 1785906us, client: a4, node: n2, delete: "kf:142"}
  - {at: 1786710us, client: b6, node: n1, reset: "kf:142", ttl: 24ms}
  - {at: 1786710us, client: a6, node: n1, put: "kf:72"}
  - {at: 1786710us, client: a3, node: n1, put: "kf:149", size: 100, ttl: 471ms}
  - {at: 1786800us, client: b5, node: n2, read: "kf:72"}
  - {at: 1787450us, client: a6, node: n2, flush: "kf:72"}
  - {at: 1800640585ns, client: b1, node: n2, read: "kf:72"}
  - {at: 1804346513ns, client: flow1, node: n1, reset: "kf:f23"}
  - {at: 1810673102ns, client: flow1, node: n1, multi: "kf:f24", ttl: 1s, by: 360}
  - {at: 1841888424ns, client: flow1, node: n1, get: "kf:f12"}
  - {at: 1862350102ns, client: flow1, node: n1, reset: "kf:f25"}
  - {at: 1956710us, client: b3, node: n2, put: "kf:149", size: 100, ttl: 1s, ttl_form: ex}
  - {at: 1956710us, client: b4, node: n1, expire: "kf:142", ttl: 140ms, ttl_form: exat}
  - {at: 1956710us, client: a1, node: n2, put: "kf:72", size: 100, ttl: 1301ms}
  - {at: 2067454454ns, client: flow2, node: n2, incr: "kf:f26", by: 365}
  - {at: 2070368785ns, client: flow1, node: n1, get: "kf:f17"}
  - {at: 2080182973ns, client: flow1, node: n1, incr: "kf:f24", by: 366}
  - {at: 2156266712ns, client: flow1, node: n1, incr: "kf:f27", by: 367}
  - {at: 2168140887ns, client: flow2, node: n2, get: "kf:f21"}
  - {at: 2180872482ns, client: flow2, node: n2, incr: "kf:f20", by: 368}
  - {at: 2189701187ns, client: flow2, node: n2, incr: "kf:f28", by: 369}
  - {at: 2192592127ns, client: flow2, node: n2, incr: "kf:f29", by: 370}
  - {at: 2193287556ns, client: flow1, node: n1, incr: "kf:f30", by: 371}
  - {at: 2219713855ns, client: flow1, node: n1, incr: "kf:f28", by: 372}
  - {at: 2243806817ns, client: flow2, node: n2, incr: "kf:f31", by: 373}
  - {at: 2313399311ns, client: flow1, node: n1, incr: "kf:f9", by: 383}
  - {at: 2342259190ns, client: flow2, node: n2, multi: "kf:f32", ttl: 1s, by: 410}
  - {at: 2402479268ns, client: flow2, node: n2, get: "kf:f4"}
  - {at: 2483577293ns, client: flow2, node: n2, incr: "kf:f33", by: 528}
  - {at: 2745053655ns, client: flow1, node: n1, multi: "kf:f34", ttl: 1s, by: 534}
  - {at: 3070677036ns, client: flow1, node: n1, incr: "kf:f35", by: 535}
  - {at: 3183381134ns, client: flow2, node: n2, get: "kf:f7"}
  - {at: 3251368971ns, client: flow2, node: n2, multi: "kf:f36", ttl: 1s, by: 536}
  - {at: 3961887341ns, client: flow2, node: n2, get: "kf:f23"}
  - {at: 3967967885ns, client: flow1, node: n1, incr: "kf:f37", by: 562}
  - {at: 4003828091ns, client: flow2, node: n2, reset: "kf:f38"}
  - {at: 4018678729ns, client: flow1, node: n1, get: "kf:f37"}
faults:
  - {at: 485400us, kind: pause, nodes: n1, for: 353510us}
  - {at: 645400us, kind: backup, nodes: n1}
  - {at: 749500us, kind: audit}
  - {at: 775410us, kind: backup, nodes: n2}
  - {at: 859910us, kind: crash, nodes: n1, for: 3ms, how: power}
  - {at: 903910us, kind: audit, operation: incr}
  - {at: 1181710us, kind: stop, nodes: "n1 n2", for: 1800us}
  - {at: 1413510us, kind: audit}
  - at: 1415010us
    kind: settings
    nodes: "n1 n2"
    for: 2230us
    how: power
    cluster: {anti_entropy_interval: 220ms, read_repair: false}
  - {at: 1767310us, kind: backup, nodes: n2}
  - {at: 1783010us, kind: crash, nodes: "n1 n2", for: 11us, how: power}
  - {at: 1956930us, kind: audit}
  - {at: 2058250us, kind: crash, nodes: "n1 n2", for: 2100us, how: power}
  - {at: 2180350us, kind: crash, nodes: n1, for: 1400us, how: power}
  - {at: 2301750us, kind: audit, operation: multi}
  - {at: 2491750us, kind: audit}
  - {at: 3901330us, kind: audit}
  - {at: 3934330us, kind: audit, operation: incr}
  - {at: 3955930us, kind: backup, nodes: n2}
expect:
  sample_every: 73ms
  activity: off
  marks: [update_passed_on, pause_noticed, log_segment_retired]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
