# A node queues HINCRBY before it knows the cluster's version, and the key's owner does not offer
# hashes. The transaction must not run without that command.
# proof: engine/redis/key_command.c
# - call->runner->notes.lacked != 0 &&
# + false &&
# unit test: key_runner_test
name: transaction_learns_of_an_old_cluster
seed_offset: 567718
cluster:
  forms_first: false
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n1, step_cost: {low: 5us, high: 980us}}
    - {nodes: n2, clock: {offset: -2s}}
  keyspace:
    n: {west: 2}
    r: all
    w: local
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  keyspaces:
    - name: second
      prefix: "xf:1"
      n: {west: 2}
      r: 2
      w: local
      pr: 0
      pw: 0
      sloppy: true
      strict: false
      atomicity: best_effort
  partitions: 2
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 92ms
  suspect_after: 160ms
  dead_after: 320ms
  reconnect_after: 14ms
  hedge_after: 10ms
  handoff_interval: 110ms
  anti_entropy_interval: 640ms
  read_repair: true
  restart_after_halt: 360ms
  store:
    sync: interval
    sync_interval: 1200ms
    log_segment: 16KiB
    table: 1KiB
    block: 128
    memtable: 4KiB
    cache: 1KiB
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 33ms}}}
  connection_timeout: 800ms
  link: {latency: {low: 3500us}}
clients:
  - name: a
    count: 4
    key_prefix: "xf:"
    keys: 12
    context: last
    mix: {get: 40, delifeq: 20, getex: 40, batch: 20, remove: 10, multi: 60}
    failover: true
    rate: 15
    stop: 3400ms
  - name: b
    count: 4
    key_prefix: "xf:"
    keys: 12
    context: fresh
    mix: {get: 40, delifeq: 20, getex: 40, batch: 20, remove: 10, multi: 60}
    failover: false
    values: random
    rate: 15
    stop: 3400ms
  - name: guided
    count: 2
    key_prefix: guided
    keys: 8
    mix: {set: 1, get: 1}
    discovery: cluster
    think_time: {low: 330ms}
    stop: 3400ms
disk: {after_sync_error: forgets}
faults:
  - {at: 281ms, kind: link, to: n3, from: n1, for: 260ms, link: {latency: {low: 33ms}}}
  - {at: 371ms, kind: flap, to: "n4 n2", from: n1, for: 29ms, period: 58ms}
  - at: 374ms
    kind: downgrade
    nodes: marked
    for: 520ms
    when: {mark: session_postponed, delay: 4400us}
  - at: 384ms
    kind: flap
    to: all
    from: marked
    for: 50ms
    one_way: true
    period: 120ms
    when: {mark: start_awaits_clock_bound, delay: 870us}
  - at: 397ms
    kind: disk_wipe
    nodes: all
    for: 390ms
    when: {mark: write_unavailable, delay: 1700us}
  - {at: 469ms, kind: disk_wipe, nodes: "n1 n2", for: 220ms}
  - at: 485ms
    kind: flap
    from: marked
    to: all
    for: 340ms
    period: 120ms
    when: {mark: owner_doubts_clock}
  - {at: 530ms, kind: flap, from: n2, to: n1, for: 53ms, one_way: true, period: 140ms}
  - {at: 540ms, kind: link, from: n1, to: n3, for: 65ms, link: {loss: 1/10}}
  - {at: 581ms, kind: link, from: "n3 n4", to: n4, for: 210ms, link: {latency: {low: 590ms}}}
  - {at: 582ms, kind: downgrade, nodes: n2, for: 180ms}
  - at: 623ms
    kind: disk_wipe
    nodes: all
    for: 41ms
    when: {mark: sender_has_newer_map, delay: 30ms}
  - {at: 663ms, kind: downgrade, nodes: n3, for: 240ms}
  - at: 859ms
    kind: flap
    to: all
    from: marked
    for: 120ms
    one_way: true
    period: 24ms
    when: {mark: update_replanned, delay: 29ms}
  - at: 871ms
    kind: downgrade
    nodes: marked
    for: 83ms
    when: {mark: command_awaits_admission, delay: 310us}
  - at: 1024ms
    kind: flap
    to: all
    from: marked
    for: 110ms
    period: 110ms
    when: {mark: gc_limited_by_knowledge}
  - at: 1054ms
    kind: link
    to: all
    from: marked
    for: 70ms
    link: {latency: {low: 1900ms}}
    when: {mark: write_acknowledged, delay: 11ms}
  - {at: 1079ms, kind: disk_wipe, nodes: all, for: 13ms, when: {mark: read_answered, delay: 31ms}}
  - at: 1129ms
    kind: flap
    from: marked
    to: all
    for: 79ms
    period: 78ms
    when: {mark: paxos_new_lives_first}
  - at: 1168ms
    kind: flap
    to: all
    from: marked
    for: 390ms
    period: 60ms
    when: {mark: write_meets_full_disk, delay: 100us}
  - {at: 1197ms, kind: downgrade, nodes: marked, for: 120ms, when: {mark: write_replanned}}
  - at: 1208ms
    kind: downgrade
    nodes: marked
    for: 56ms
    when: {mark: paxos_prepare_sent, delay: 41ms}
  - at: 1235ms
    kind: downgrade
    nodes: marked
    for: 18ms
    when: {mark: read_asks_fallback, delay: 13ms}
  - {at: 1350ms, kind: disk_wipe, nodes: all, for: 23ms, when: {mark: session_outlasts_full_peer}}
  - {at: 1460ms, kind: disk_wipe, nodes: all, for: 20ms, when: {mark: gc_knowledge_lost}}
  - at: 1461ms
    kind: downgrade
    nodes: marked
    for: 38ms
    when: {mark: expired_removed, delay: 20ms}
  - at: 1479ms
    kind: flap
    from: marked
    to: all
    for: 28ms
    period: 140ms
    when: {mark: session_only_gave}
  - at: 1495ms
    kind: downgrade
    nodes: marked
    for: 22ms
    when: {mark: session_timed_out, delay: 5700us}
  - at: 1672ms
    kind: link
    to: all
    from: marked
    for: 2300ms
    one_way: true
    link: {flip: 1/10}
    when: {mark: update_awaits_handover, delay: 9300us}
  - {at: 2037ms, kind: flap, from: "n4 n2", to: all, for: 130ms, period: 31ms}
  - {at: 2067ms, kind: downgrade, nodes: "n2 n3", for: 300ms}
  - {at: 2100ms, kind: downgrade, nodes: n1, for: 47ms}
  - {at: 2292ms, kind: disk_wipe, nodes: all, for: 350ms}
  - {at: 2358ms, kind: flap, from: n1, to: n3, for: 430ms, period: 67ms}
  - {at: 2375ms, kind: downgrade, nodes: n2, for: 170ms}
  - {at: 3400ms, kind: audit}
duration: 3972ms
spelling: hashes
converge_within: 218400ms
expect: {progress_suffices: true, activity: off, availability: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
