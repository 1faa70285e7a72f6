# A rollback of all disks would repeat timestamps, so it becomes a crash.
# proof: harness/faults/injector_effects.c
# - injector->scenario->expect.beyond_model == BEYOND_MODEL_PREVENTED
# + false
name: ballots_repeat_after_rollbacks
seed_offset: 635529
cluster:
  checks_strict: false
  nodes: 4
  keyspace:
    linearizable: false
    n: 2
    r: 1
    w: 2
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
  keyspaces:
    - {name: second, prefix: "fq:1", linearizable: true, n: 3, atomicity: best_effort}
  partitions: 2
  vnodes: 1
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 89ms
  suspect_after: 180ms
  dead_after: 350ms
  reconnect_after: 55ms
  handoff_interval: 110ms
  anti_entropy_interval: 590ms
  read_repair: false
  restart_after_halt: 130ms
  store: {sync: always, sync_interval: 59ms, log_segment: 16KiB, cache: 128KiB}
  hedge_after: 71ms
  auto_commit_after: 220ms
  limits: {hints: 256, requests: 32}
clients:
  - name: a
    count: 4
    key_prefix: "fq:"
    keys: 4
    context: fresh
    half_close: true
    mix: {expire: 10, get: 40, keepttl: 60}
    failover: false
    values: random
    ttl: 210ms
    think_time: {low: 1ms, high: 162ms}
    stop: 2600ms
  - name: b
    count: 4
    key_prefix: "fq:"
    keys: 4
    context: fresh
    half_close: true
    mix: {expire: 10, get: 40, keepttl: 60}
    failover: false
    ttl: 1400ms
    pipelined: true
    think_time: {low: 1ms, high: 162ms}
    stop: 2600ms
  - name: guided
    count: 2
    key_prefix: guided
    keys: 8
    mix: {set: 1, get: 1}
    discovery: sentinel_events
    think_time: {low: 340ms}
    stop: 2600ms
network: {connection_timeout: 950ms, link: {latency: {low: 2900us}}}
disk: {sync_latency: {low: 1ms, high: 14ms}, unsynced: lost}
faults:
  - {at: 265ms, kind: raise_version}
  - {at: 352ms, kind: disk_snapshot, nodes: all, for: 75ms}
  - at: 437ms
    kind: link
    from: marked
    to: all
    for: 31ms
    one_way: true
    link: {loss: 1/10}
    when: {mark: coordinator_keeps_hint, delay: 41ms}
  - at: 529ms
    kind: link
    from: marked
    to: all
    for: 380ms
    link: {latency: {low: 32ms}}
    when: {mark: store_lost, delay: 330us}
  - {at: 582ms, kind: raise_version}
  - at: 624ms
    kind: disk_rollback
    nodes: all
    for: 74ms
    when: {mark: pipelined_writes_merged, delay: 14ms}
  - at: 627ms
    kind: disk_rollback
    nodes: all
    for: 17ms
    when: {mark: rival_incarnation_heard, delay: 100us}
  - at: 748ms
    kind: link
    to: all
    from: marked
    for: 18ms
    link: {latency: {low: 28ms}}
    when: {mark: tree_fetch_resumed}
  - at: 748ms
    kind: link
    from: marked
    to: all
    for: 380ms
    one_way: true
    link: {flip: 1/10}
    when: {mark: member_declared_dead, delay: 14ms}
  - {kind: rolling_restart, nodes: all, period: 43ms, for: 10ms, how: power, at: 815ms}
  - {kind: rolling_restart, nodes: all, period: 32ms, for: 10ms, at: 853ms}
  - at: 860ms
    kind: disk_rollback
    nodes: all
    for: 1100ms
    when: {mark: hinted_value_shed, delay: 30ms}
  - {kind: rolling_restart, nodes: all, period: 45ms, for: 10ms, how: power, at: 876ms}
  - {kind: rolling_restart, nodes: all, period: 59ms, for: 10ms, at: 885ms}
  - {at: 890ms, kind: disk_snapshot, nodes: "n1 n2", for: 2637ms}
  - {kind: rolling_restart, nodes: all, period: 30ms, for: 10ms, how: power, at: 897ms}
  - {kind: rolling_restart, nodes: all, period: 40ms, for: 10ms, how: kill, at: 928ms}
  - at: 939ms
    kind: link
    to: all
    from: marked
    for: 89ms
    one_way: true
    link: {latency: {low: 5500us}}
    when: {mark: disk_found_full}
  - {at: 1089ms, kind: link, to: n4, from: all, for: 140ms, one_way: true, link: {bandwidth: 16KiB}}
  - {at: 1092ms, kind: disk_rollback, nodes: "n1 n2", for: 150ms}
  - at: 1174ms
    kind: link
    to: all
    from: marked
    for: 360ms
    link: {latency: {low: 1ms, high: 300ms}}
    when: {mark: join_begun, delay: 210us}
  - at: 1184ms
    kind: link
    from: marked
    to: all
    for: 41ms
    one_way: true
    link: {loss: 1/10}
    when: {mark: write_meets_newer, delay: 52ms}
  - {kind: rolling_restart, nodes: all, period: 55ms, for: 10ms, at: 1194ms}
  - {at: 1242ms, kind: disk_rollback, nodes: all, for: 260ms}
  - {at: 1250ms, kind: raise_version}
  - at: 1273ms
    kind: link
    to: all
    from: marked
    for: 390ms
    one_way: true
    link: {bandwidth: 16KiB}
    when: {mark: scrub_ended, delay: 10ms}
  - {kind: rolling_restart, nodes: all, period: 41ms, for: 10ms, how: power, at: 1313ms}
  - {at: 2600ms, kind: audit}
duration: 3527ms
converge_within: 215400ms
expect: {within_fault_model: true,
         activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
