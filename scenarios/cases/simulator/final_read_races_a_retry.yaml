# With convergence off, a client still retries a SET when the run is to end. No replica must be
# read before it is done: one would show the write, and the other not yet.
# proof: harness/run/run_converge.c
# - run_await_clients(run, until);
name: final_read_races_a_retry
seed_offset: 772185
duration: 1339280us
cluster:
  nodes: 4
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 2
  vnodes: 4
  request_timeout: 220ms
  gossip_interval: 52ms
  suspect_after: 240ms
  dead_after: 2200ms
  reconnect_after: 440ms
  handoff_interval: 0
  anti_entropy_interval: 0
  read_repair: false
  restart_after_halt: 660ms
  store: {sync: interval, sync_interval: 260ms, log_segment: 16KiB, table: 8KiB}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
clients:
  - {name: a, count: 6, key_prefix: "bg:", keys: 200, context: last, timeout: 100ms}
  - {name: b, count: 6, key_prefix: "bg:", keys: 200, context: last, timeout: 1600ms, retries: 2}
network: {connection_timeout: 4900ms, link: {latency: {low: 10us, high: 3500us}}, host_bandwidth: 0}
disk: {read_latency: {low: 1100us}}
operations:
  - {at: 350us, client: b6, node: n1, put: "bg:45"}
  - {at: 2600us, client: b3, node: n4, read: "bg:12"}
  - {at: 2700us, client: b1, node: n2, delete: "bg:12"}
  - {at: 3350us, client: a6, node: n2, read: "bg:12"}
  - {at: 80ms, client: a4, node: n3, put: "bg:132", size: 16}
  - {at: 80ms, client: b6, node: n4, put: "bg:12"}
  - {at: 80ms, client: a4, node: n2, set: "bg:137"}
  - {at: 103ms, client: a2, node: n4, remove: "bg:142"}
  - {at: 307ms, client: a1, node: n2, read: "bg:12"}
  - {at: 307770us, client: a6, node: n4, read: "bg:12"}
  - {at: 314ms, client: b1, node: n4, put: "bg:128"}
  - {at: 323ms, client: b2, node: n4, get: "bg:48"}
  - {at: 324500us, client: a2, node: n2, remove: "bg:48"}
  - {at: 324600us, client: a1, node: n2, get: "bg:48"}
  - {at: 324840us, client: b6, node: n1, set: "bg:48"}
  - {at: 328770us, client: a6, node: n1, read: "bg:12"}
  - {at: 330170us, client: a3, node: n2, read: "bg:12"}
  - {at: 358ms, client: b3, node: n2, read: "bg:128"}
  - {at: 362400us, client: b6, node: n2, put: "bg:128"}
  - {at: 379520us, client: b6, node: n4, read: "bg:12"}
  - {at: 379535us, client: b4, node: n2, flush: "bg:48"}
  - {at: 380110us, client: b5, node: n4, read: "bg:12"}
  - {at: 380172us, client: b4, node: n1, put: "bg:12"}
  - {at: 380732us, client: a4, node: n1, delete: "bg:12"}
  - {at: 381235us, client: b5, node: n2, set: "bg:48"}
  - {at: 381945us, client: b2, node: n2, set: "bg:48"}
  - {at: 382235us, client: b3, node: n3, put: "bg:128"}
  - {at: 382825us, client: b2, node: n2, set: "bg:48"}
  - {at: 382955us, client: b4, node: n3, delete: "bg:128"}
  - {at: 383735us, client: b2, node: n1, delete: "bg:128"}
  - {at: 389535us, client: a1, node: n3, get: "bg:48"}
  - {at: 390520us, client: b3, node: n1, set: "bg:99"}
  - {at: 390920us, client: b5, node: n2, read: "bg:128"}
  - {at: 391310us, client: a5, node: n2, get: "bg:99"}
  - {at: 391680us, client: a6, node: n2, get: "bg:99"}
  - {at: 392220us, client: b4, node: n1, read: "bg:128"}
  - {at: 393580us, client: a4, node: n3, set: "bg:99"}
  - {at: 394880us, client: b1, node: n2, set: "bg:99", size: 9KiB}
  - {at: 400080us, client: a5, node: n4, set: "bg:99"}
  - {at: 478420us, client: a2, node: n2, delete: "bg:132"}
  - {at: 512220us, client: a5, node: n1, put: "bg:128"}
  - {at: 512980us, client: b6, node: n2, delete: "bg:128"}
  - {at: 563980us, client: b1, node: n2, put: "bg:128"}
  - {at: 680080us, client: b4, node: n1, read: "bg:12"}
  - {at: 688ms, client: a6, node: n3, set: "bg:99"}
  - {at: 781490us, client: a5, node: n1, set: "bg:142"}
  - {at: 781561us, client: a3, node: n2, set: "bg:142"}
  - {at: 781646us, client: a5, node: n4, remove: "bg:142"}
  - {at: 791690us, client: a4, node: n4, set: "bg:48"}
  - {at: 791860us, client: b2, node: n2, set: "bg:48"}
  - {at: 792050us, client: a1, node: n4, set: "bg:48"}
  - {at: 792220us, client: b4, node: n2, get: "bg:48"}
  - {at: 832490us, client: b5, node: n1, set: "bg:99"}
  - {at: 832490us, client: b3, node: n1, set: "bg:48"}
  - {at: 906510us, client: a4, node: n4, remove: "bg:48"}
  - {at: 906680us, client: b6, node: n1, get: "bg:48"}
  - {at: 906940us, client: b5, node: n4, get: "bg:48"}
  - {at: 908540us, client: a5, node: n3, get: "bg:48"}
  - {at: 931490us, client: a1, node: n4, set: "bg:99"}
  - {at: 931490us, client: a2, node: n4, set: "bg:48"}
  - {at: 1022690us, client: b5, node: n4, delete: "bg:128"}
  - {at: 1024890us, client: b3, node: n2, put: "bg:128", size: 1KiB}
  - {at: 1025090us, client: a2, node: n2, put: "bg:128"}
  - {at: 1191490us, client: b2, node: n2, remove: "bg:99"}
  - {at: 1191490us, client: b1, node: n2, remove: "bg:48"}
  - {at: 1291850us, client: a3, node: n4, get: "bg:99"}
  - {at: 1329440us, client: b2, node: n3, get: "bg:142"}
  - {at: 1330640us, client: b3, node: n3, set: "bg:142"}
  - {at: 1332440us, client: a5, node: n1, set: "bg:99"}
  - {at: 1332440us, client: b6, node: n1, set: "bg:48"}
  - {at: 1332910us, client: a3, node: n2, get: "bg:99"}
  - {at: 1332910us, client: b1, node: n1, get: "bg:48"}
  - {at: 1337540us, client: b6, node: n4, get: "bg:142"}
  - {at: 1338280us, client: b6, node: n1, get: "bg:142"}
faults:
  - {at: 37ms, kind: crash, nodes: "n2 n1", for: 250ms, how: power}
  - {at: 280ms, kind: link, to: n2, from: all, for: 109420us, link: {bandwidth: 16KiB}}
  - {at: 304660us, kind: crash, nodes: n1, for: 980ms, how: power}
  - {at: 362520us, kind: crash, nodes: n4, for: 140us, how: kill}
  - {at: 363220us, kind: crash, nodes: n4, for: 7400us, how: power}
  - {at: 368420us, kind: cut, from: n2, to: all}
  - {at: 500ms, kind: crash, nodes: "n2 n4", for: 240ms, how: kill}
  - {at: 552660us, kind: pause, nodes: "n2 n1", for: 2900us}
  - {at: 572490us, kind: partition, groups: [n1, rest], for: 499ms}
  - {at: 839690us, kind: disk_wipe, nodes: n2, for: 23ms}
  - {at: 911490us, kind: crash, nodes: n2, for: 120us, how: kill}
  - {at: 1025490us, kind: clock_freeze, nodes: n2, for: 21990us}
  - {at: 1192440us, kind: crash, nodes: all, for: 100ms, how: kill}
converge_within: 1s
expect: {convergence: off, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
