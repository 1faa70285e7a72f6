# West is destroyed, and so is east before `give-up --force --move-to east` is through. Empty
# machines take all places, and then the command succeeds. The keyspace now belongs in east.
# proof: harness/clients/roll.c
# - || is_given_up_late(roll, map, i);
# + || (false && is_given_up_late(roll, map, i));
name: data_centre_is_forced_out_late
seed_offset: 885121
cluster:
  forms_first: false
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n2, clock: {offset: -2s}}
  keyspace: {n: {west: 2}, r: each, w: each, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 8
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 57ms
  suspect_after: 240ms
  dead_after: 660ms
  reconnect_after: 20ms
  handoff_interval: 3700ms
  anti_entropy_interval: 5800ms
  read_repair: false
  restart_after_halt: 95ms
  patient_operator: true
  store: {sync: interval, sync_interval: 820ms, log_segment: 64KiB}
  hedge_after: 74ms
  auto_commit_after: 240ms
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 2ms, high: 30ms}}}
  connection_timeout: 560ms
  link: {latency: {low: 200us, high: 19ms}}
clients:
  - name: a
    count: 4
    key_prefix: "jz:"
    keys: 1
    context: fresh
    timeout: 3200ms
    mix: {read: 10, get: 20, set: 60}
    failover: false
    values: random
    think_time: {low: 1ms, high: 263ms}
    stop: 5s
  - name: b
    count: 4
    key_prefix: "jz:"
    keys: 1
    context: last
    mix: {read: 10, get: 20, set: 60}
    failover: false
    values: random
    think_time: {low: 1ms, high: 263ms}
    stop: 5s
  - name: crowd
    count: 40
    nodes: n1
    failover: false
    key_prefix: crowd
    keys: 30
    mix: {set: 3, get: 2}
    think_time: {low: 1ms, high: 100ms}
    start: 1800ms
    stop: 2200ms
disk: {sync_latency: {low: 35ms}, unsynced: drawn, read_latency: {low: 100us, high: 11ms}}
faults:
  - {at: 480ms, for: 3200ms, kind: crash, nodes: n2}
  - {at: 579ms, kind: force_out, nodes: "datacentre:west"}
  - {at: 761ms, kind: force_out, nodes: "datacentre:west"}
  - {at: 852ms, kind: flap, from: n3, to: n2, for: 160ms, period: 42ms}
  - {at: 892ms, kind: flap, to: n4, from: all, for: 44ms, period: 20ms}
  - at: 951ms
    kind: flap
    to: all
    from: marked
    for: 390ms
    period: 83ms
    when: {mark: read_of_unlogged, delay: 43ms}
  - {at: 1022ms, kind: flap, from: "n3 n4", to: n2, for: 58ms, period: 120ms}
  - at: 1097ms
    kind: flap
    from: marked
    to: all
    for: 180ms
    one_way: true
    period: 30ms
    when: {mark: second_dial_answered, delay: 3500us}
  - {at: 1130ms, kind: crash, nodes: all, for: 1100ms, how: power}
  - {at: 1151ms, kind: flap, from: "n1 n3", to: n3, for: 33ms, period: 140ms}
  - at: 1151ms
    kind: flap
    from: marked
    to: all
    for: 310ms
    one_way: true
    period: 23ms
    when: {mark: streamed_not_synced, delay: 45ms}
  - {at: 1229ms, kind: crash, nodes: all, for: 68ms, how: power}
  - at: 1312ms
    kind: crash
    nodes: all
    for: 390ms
    how: power
    when: {mark: listing_unavailable, delay: 340us}
  - at: 1506ms
    kind: flap
    to: all
    from: marked
    for: 47ms
    period: 58ms
    when: {mark: repair_uses_reserve, delay: 250us}
  - {at: 1518ms, kind: crash, nodes: "n1 n2", for: 18ms, how: power}
  - {at: 1564ms, kind: flap, from: n2, to: n3, for: 380ms, period: 47ms}
  - at: 1587ms
    kind: flap
    from: marked
    to: all
    for: 810ms
    one_way: true
    period: 26ms
    when: {mark: paxos_proposal_in_doubt, delay: 19ms}
  - at: 1629ms
    kind: flap
    from: marked
    to: all
    for: 390ms
    period: 73ms
    when: {mark: listing_unavailable, delay: 1100us}
  - {at: 1698ms, kind: leave, nodes: n3}
  - {at: 1821ms, kind: flap, to: n3, from: all, for: 28ms, one_way: true, period: 55ms}
  - at: 2175ms
    kind: flap
    from: marked
    to: all
    for: 370ms
    period: 35ms
    when: {mark: read_answered_in_move, delay: 6300us}
  - {at: 2435ms, kind: force_out, nodes: "datacentre:east"}
  - {at: 3349ms, kind: flap, to: "n4 n3", from: all, for: 240ms, period: 20ms}
  - {at: 3618ms, kind: audit, operation: read}
  - {at: 3760ms, kind: crash, nodes: all, for: 250ms, how: power}
  - {at: 3796ms, kind: flap, from: n1, to: all, for: 35ms, period: 32ms}
  - {at: 3819ms, kind: crash, nodes: all, for: 29ms, how: power}
  - {at: 3843ms, kind: flap, to: n3, from: n1, for: 440ms, period: 35ms}
  - {at: 5s, kind: audit}
duration: 5400ms
converge_within: 528s
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
