# One change ends consensus and moves the key. Former replicas answer its reads, so no update has to
# wait for anti-entropy with them.
# proof: engine/node/replica/replica.c
# - !(placement_is_heard(&place) &&
# + !(place.self_is_reader &&
name: key_moves_as_consensus_ends
seed_offset: 131787
cluster:
  nodes: 6
  keyspace: {linearizable: true, n: 2}
  partitions: 4
  vnodes: 16
  request_timeout: 400ms
  gossip_interval: 180ms
  suspect_after: 500ms
  dead_after: 720ms
  hedge_after: 178ms
  handoff_interval: 1360ms
  anti_entropy_interval: 8400ms
  read_repair: false
  restart_after_halt: 680ms
  store: {sync: interval, sync_interval: 680ms, log_segment: 16KiB}
  node_settings:
    - {nodes: n1, clock: {offset: 240ms}}
  reconnect_after: 70ms
  founders: 4
clients:
  - name: a
    count: 4
    key_prefix: "bg:"
    keys: 4
    context: fresh
    timeout: 280ms
    half_close: true
    mix: {cas: 4, setnx: 1, delifeq: 1, watch: 2, get: 5}
    failover: false
    think_time: {low: 2ms, high: 518ms}
    stop: 10800ms
  - name: b
    count: 4
    key_prefix: "bg:"
    keys: 4
    context: none
    mix: {cas: 4, setnx: 1, delifeq: 1, watch: 2, get: 5}
    failover: true
    think_time: {low: 2ms, high: 518ms}
    stop: 10800ms
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 440ms}
    stop: 10800ms
network: {connection_timeout: 1040ms, link: {latency: {low: 400us, high: 12ms}}}
disk: {after_sync_error: forgets}
expect: {sample_every: 52ms, activity: off}
faults:
  - {at: 640ms, for: 2400ms, kind: crash, nodes: n1}
  - at: 1480ms
    for: 6400ms
    kind: disk
    nodes: "n1 n2"
    disk: {capacity: 48KiB, reports_free_space: true}
  - at: 1944ms
    kind: disk
    nodes: marked
    for: 720ms
    disk: {sync_latency: {low: 700ms}}
    when: {mark: hint_merged, delay: 3ms}
  - at: 2248ms
    kind: keyspaces
    cluster:
      keyspace:
        linearizable: false
        n: 3
        r: 2
        w: 2
        dw: 0
        pr: 0
        pw: 0
        sloppy: false
        strict: false
        atomicity: best_effort
  - {at: 2400ms, kind: reweigh, nodes: n6}
  - {at: 2716ms, kind: leave, nodes: n2}
  - at: 3058ms
    kind: partition
    groups: [marked, rest]
    for: 380ms
    one_way: true
    when: {mark: session_failed, delay: 32ms}
  - {at: 3622ms, kind: join, nodes: n5}
  - {at: 4480ms, kind: replace, from: n1, to: n6}
  - {at: 5278ms, kind: leave, nodes: "n2 n1"}
  - {at: 5358ms, kind: cut, from: n1, to: all}
  - {at: 5436ms, kind: cut, to: n2, from: n1}
  - {at: 5494ms, kind: flap, to: n4, from: n2, for: 280ms, one_way: true, period: 240ms}
  - {at: 5646ms, kind: flap, from: "n1 n2", to: n2, for: 98ms, one_way: true, period: 94ms}
  - {at: 5724ms, kind: flap, to: n2, from: all, for: 146ms, period: 66ms}
  - {at: 6302ms, kind: slow, nodes: n1, for: 260ms, step_cost: {low: 24ms}}
  - {at: 6682ms, kind: audit}
  - {at: 6778ms, kind: slow, nodes: "n1 n4", for: 92ms, step_cost: {low: 2ms}}
  - {at: 7042ms, kind: flap, to: n1, from: n4, for: 76ms, one_way: true, period: 72ms}
  - {at: 7098ms, kind: slow, nodes: "n3 n1", for: 62ms, step_cost: {low: 3200us}}
  - {at: 7210ms, kind: cut, to: n1, from: all}
  - {at: 7500ms, kind: slow, nodes: n4, for: 260ms, step_cost: {low: 6200us}}
  - {at: 7856ms, kind: cut, to: n2, from: all}
  - {at: 8044ms, kind: flap, from: "n1 n3", to: n3, for: 340ms, period: 128ms}
  - {at: 8244ms, kind: cut, to: n1, from: all}
  - {at: 8328ms, kind: cut, from: n3, to: all}
  - {at: 8860ms, kind: flap, to: n2, from: n3, for: 340ms, period: 200ms}
  - {at: 10800ms, kind: audit}
  - {at: 11600ms, kind: tolerable_loss, for: 100ms}
  - {at: 12400ms, kind: audit}
duration: 13200ms
spelling: hashes
converge_within: 684s
