# n2 is told to stop just as it forwards a write whose quorum needs it. Its farewell must wait for
# the answer, or the write ends in doubt.
# proof: engine/node/stopping.c
# - request->round.quorum.self_is_owner
# + false
name: drain_waits_for_its_forwarded_write
seed_offset: 571304
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true, siblings: error}
  partitions: 1
  vnodes: 4
  request_timeout: 400ms
  gossip_interval: 130ms
  suspect_after: 340ms
  dead_after: 1540ms
  hedge_after: 17800us
  handoff_interval: 8s
  anti_entropy_interval: 1s
  read_repair: false
  ask_all: true
  restart_after_halt: 780ms
  store: {sync: always, sync_interval: 140ms, log_segment: 64KiB}
  node_settings:
    - {nodes: n3, clock: {offset: -300ms}}
  limits: {slowlog: 64, repair_rate: 64MiB}
  reconnect_after: 28ms
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
clients:
  - name: a
    count: 3
    key_prefix: "xh:"
    keys: 12
    context: fresh
    timeout: 4600ms
    mix: {set: 4, get: 6}
    failover: false
    think_time: {low: 2ms, high: 342ms}
    stop: 10s
  - name: b
    count: 3
    key_prefix: "xh:"
    keys: 12
    context: last
    timeout: 26ms
    mix: {set: 4, get: 6}
    failover: true
    think_time: {low: 2ms, high: 342ms}
    stop: 10s
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 400ms}
    stop: 10s
network: {connection_timeout: 1220ms, link: {latency: {low: 8400us}}, host_bandwidth: 0}
disk: {unsynced: lost}
faults:
  - {at: 1064ms, kind: lose, nodes: n1}
  - {at: 1140ms, kind: reweigh, nodes: all}
  - at: 1868ms
    kind: disk
    nodes: marked
    for: 30ms
    disk: {sync_latency: {low: 200ms}}
    when: {mark: map_learnt}
  - {at: 2286ms, kind: stop, nodes: n2, for: 420ms}
  - {at: 2474ms, kind: stop, nodes: n1, for: 260ms}
  - {at: 2512ms, kind: link, to: all, from: all, for: 26ms, link: {loss: 1/16}}
  - at: 2542ms
    kind: partition
    groups: [marked, rest]
    for: 154ms
    one_way: true
    when: {mark: paxos_map_chosen}
  - {at: 2564ms, kind: stop, nodes: marked, for: 360ms, when: {mark: write_forwarded}}
  - {at: 2742ms, kind: cut, to: all, from: marked, when: {mark: read_repairs_first}}
  - {at: 2898ms, kind: link, from: n3, to: all, for: 560ms, link: {flip: 1/4}}
  - at: 2926ms
    kind: disk
    nodes: marked
    for: 84ms
    disk: {refusal: 1/1}
    when: {mark: map_learnt}
  - {at: 2996ms, kind: link, to: n3, from: n2, for: 34ms, one_way: true, link: {flip: 1/4}}
  - {at: 3042ms, kind: pause, nodes: all, for: 80ms, when: {mark: write_meets_newer}}
  - {at: 3120ms, kind: stop, nodes: "n2 n3", for: 280ms}
  - {at: 3202ms, kind: stop, nodes: all, for: 26ms}
  - {at: 3224ms, kind: leave, nodes: "n2 n1"}
  - {at: 3258ms, kind: link, to: n2, from: n1, for: 660ms, link: {flip: 1/4}}
  - {at: 3298ms, kind: stop, nodes: n2, for: 170ms}
  - {at: 3306ms, kind: stop, nodes: all, for: 174ms}
  - {at: 3330ms, kind: link, from: all, to: all, for: 34ms, link: {loss: 1/16}}
  - {at: 3450ms, kind: disk_wipe, nodes: n1, for: 440ms}
  - {at: 3474ms, kind: stop, nodes: n3, for: 46ms}
  - {at: 3528ms, kind: link, from: n2, to: all, for: 152ms, one_way: true, link: {flip: 1/4}}
  - {at: 3778ms, kind: pause, nodes: marked, for: 380ms, when: {mark: sender_has_newer_map}}
  - at: 3916ms
    kind: keyspaces
    cluster:
      keyspace:
        n: 3
        r: 3
        w: 1
        dw: 0
        pr: 0
        pw: 1
        sloppy: false
        strict: true
        siblings: winner
  - at: 4838ms
    kind: partition
    groups: [marked, rest]
    for: 640ms
    when: {mark: paxos_map_chosen}
  - at: 4944ms
    kind: partition
    groups: [marked, rest]
    for: 480ms
    when: {mark: paxos_map_chosen}
  - {at: 7346ms, kind: disk_wipe, nodes: n1, for: 760ms}
  - {at: 7372ms, kind: stop, nodes: "n2 n3", for: 700ms}
  - {at: 7400ms, kind: link, to: n1, from: all, for: 500ms, link: {flip: 1/4}}
  - {at: 7422ms, kind: stop, nodes: n1, for: 102ms}
  - {at: 7562ms, kind: link, from: n1, to: n3, for: 178ms, one_way: true, link: {flip: 1/4}}
  - {at: 7568ms, kind: stop, nodes: n2, for: 74ms}
  - {at: 7594ms, kind: stop, nodes: n3, for: 82ms}
  - {at: 7742ms, kind: stop, nodes: marked, for: 200ms, when: {mark: write_forwarded}}
  - {at: 7764ms, kind: cut, from: marked, to: all, when: {mark: read_repairs_first}}
  - {at: 7794ms, kind: link, from: all, to: all, for: 740ms, link: {loss: 1/16}}
  - at: 7824ms
    kind: disk
    nodes: all
    for: 220ms
    disk: {refusal: 1/1}
    when: {mark: read_repairs_first}
  - at: 7918ms
    kind: disk
    nodes: all
    for: 92ms
    disk: {refusal: 1/1}
    when: {mark: read_repairs_first}
  - {at: 8102ms, kind: link, to: n1, from: n2, for: 440ms, one_way: true, link: {flip: 1/4}}
  - {at: 8162ms, kind: stop, nodes: n3, for: 240ms}
  - {at: 8422ms, kind: stop, nodes: n3, for: 240ms}
  - {at: 8432ms, kind: cut, to: all, from: marked, when: {mark: read_repairs_first}}
  - {at: 10004ms, kind: audit}
duration: 10800ms
converge_within: 11m
expect: {activity: off}
