# The search has found this, and its cause is not known: a read of guided4 through n1, begun at
# 8.961205 s, failed although a quorum had been within its reach: -WRONGTYPE Operation against a
# key holding the wrong kind of value
# fails by: availability
name: read_meets_the_wrong_type
seed_offset: 629216
cluster:
  forms_first: false
  nodes: 5
  keyspace:
    n: 3
    r: 2
    w: 2
    dw: w
    pr: 1
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
  keyspaces:
    - name: second
      prefix: "ct:1"
      n: 2
      r: 1
      w: 2
      pr: 1
      pw: 0
      sloppy: false
      strict: true
      atomicity: best_effort
  partitions: 2
  vnodes: 4
  placement: balanced
  request_timeout: 400ms
  gossip_interval: 122ms
  suspect_after: 340ms
  dead_after: 400ms
  hedge_after: 38ms
  handoff_interval: 9800ms
  anti_entropy_interval: 320ms
  read_repair: false
  restart_after_halt: 120ms
  patient_operator: true
  store:
    sync: interval
    sync_interval: 920ms
    log_segment: 64KiB
    memtable: 4KiB
    table: 512
    block: 256
    cache: 0
  limits: {row_cache: 30}
  redirects: detected
  reconnect_after: 30ms
  auto_commit_after: 340ms
  fixed_limits: {compaction_piece: 1KiB, manifest: 1KiB}
  scrub_interval: 2600ms
clients:
  - name: a
    count: 5
    key_prefix: "ct:"
    keys: 200
    context: none
    retries: 2
    mix: {getset: 40, put: 10, get: 80, set: 60}
    distribution: fresh
    failover: false
    ttl: 2s
    think_time: {low: 2ms, high: 796ms}
    stop: 8400ms
  - name: b
    count: 5
    key_prefix: "ct:"
    keys: 200
    context: last
    mix: {getset: 40, put: 10, get: 80, set: 60}
    distribution: fresh
    failover: false
    values: random
    ttl: 1280ms
    think_time: {low: 2ms, high: 796ms}
    stop: 8400ms
  - name: eraser
    count: 2
    node: any
    key_prefix: eraser
    keys: 20
    value_size: 200
    ttl: 780ms
    mix: {set: 4, remove: 1}
    think_time: {low: 200ms}
    stop: 8400ms
  - name: bulk
    count: 2
    node: any
    key_prefix: bulk
    keys: 6
    value_size: 24KiB
    mix: {set: 1, get: 2}
    think_time: {low: 440ms}
    stop: 8400ms
  - name: guided
    count: 2
    key_prefix: guided
    keys: 8
    mix: {set: 1, get: 1}
    discovery: sentinel_events
    think_time: {low: 400ms}
    stop: 8400ms
network: {connection_timeout: 2s, link: {latency: {low: 400us, high: 32ms}}}
disk: {unsynced: drawn, sync_latency: {low: 2ms, high: 36ms}}
faults:
  - at: 1016ms
    kind: disk
    nodes: marked
    for: 960ms
    disk: {sync_error: 1/2}
    when: {mark: gc_promise_synced}
  - at: 1118ms
    kind: settings
    nodes: marked
    for: 120ms
    how: kill
    cluster: {request_timeout: 2200ms}
    when: {mark: session_batch_refused}
  - at: 1450ms
    kind: settings
    nodes: n1
    for: 760ms
    how: power
    cluster: {store: {sync: always, memtable: 8KiB, compression: none}}
  - {at: 1586ms, kind: downgrade, nodes: n2, for: 130ms}
  - {at: 1714ms, kind: downgrade, nodes: marked, for: 132ms, when: {mark: read_answered_in_move}}
  - at: 1882ms
    kind: disk
    nodes: marked
    for: 184ms
    disk: {write_error: 1/1}
    when: {mark: partition_drop_failed, delay: 3400us}
  - {at: 1886ms, kind: disk, nodes: n1, for: 760ms, disk: {write_error: 1/1}}
  - {at: 1934ms, kind: downgrade, nodes: marked, for: 460ms, when: {mark: update_unavailable}}
  - {at: 2026ms, kind: kill_tool, when: {mark: clock_stands_alone}}
  - at: 2074ms
    kind: disk
    nodes: marked
    for: 560ms
    disk: {bit_rot: 1/20}
    when: {mark: relay_bypassed}
  - at: 2090ms
    kind: settings
    nodes: marked
    for: 46ms
    how: power
    cluster: {anti_entropy_interval: 960ms, read_repair: false}
    when: {mark: compaction_dropped}
  - {at: 2114ms, kind: cut, to: n5, from: n3}
  - at: 2114ms
    kind: disk
    nodes: marked
    for: 380ms
    disk: {refusal: 1/4}
    when: {mark: member_declared_dead, delay: 28ms}
  - at: 2148ms
    kind: settings
    nodes: n5
    for: 780ms
    how: power
    cluster: {store: {sync: always, memtable: 8KiB, compression: none}}
  - {at: 2326ms, kind: kill_tool, when: {mark: delete_hears_too_few, delay: 880us}}
  - at: 2360ms
    kind: settings
    nodes: n5
    for: 34ms
    how: power
    cluster: {anti_entropy_interval: 1500ms, read_repair: false}
  - {at: 2406ms, kind: kill_tool}
  - {kind: rolling_restart, nodes: all, period: 84ms, for: 20ms, at: 2684ms}
  - at: 2762ms
    kind: disk
    nodes: marked
    for: 188ms
    disk: {sync_error: 1/2}
    when: {mark: forward_resumed_by_map, delay: 30ms}
  - at: 2822ms
    kind: settings
    nodes: marked
    for: 186ms
    how: power
    cluster: {request_timeout: 1140ms}
    when: {mark: proposal_outbid}
  - at: 2996ms
    kind: settings
    nodes: marked
    for: 48ms
    how: power
    cluster: {request_timeout: 1020ms}
    when: {mark: read_hedged, delay: 11200us}
  - at: 3052ms
    kind: settings
    nodes: all
    for: 780ms
    how: power
    cluster: {anti_entropy_interval: 1200ms, read_repair: false}
  - at: 3086ms
    kind: settings
    nodes: marked
    for: 300ms
    how: power
    cluster: {anti_entropy_interval: 1500ms, read_repair: false}
    when: {mark: map_unreadable}
  - at: 3096ms
    kind: cut
    from: marked
    to: all
    when: {mark: paxos_promise_recovered, delay: 240us}
  - {at: 3174ms, kind: kill_tool}
  - at: 3328ms
    kind: disk
    nodes: marked
    for: 68ms
    disk: {bandwidth: 16KiB}
    when: {mark: slow_replica_spared, delay: 40ms}
  - at: 3448ms
    kind: settings
    nodes: marked
    for: 340ms
    how: power
    cluster: {store: {sync: always, memtable: 8KiB, compression: none}}
    when: {mark: write_awaits_clock_bound, delay: 1420us}
  - {at: 3492ms, kind: cut, from: marked, to: all, when: {mark: session_partial}}
  - at: 3502ms
    kind: downgrade
    nodes: marked
    for: 5600ms
    when: {mark: own_records_damaged, delay: 72ms}
  - {at: 3564ms, kind: downgrade, nodes: marked, for: 46ms, when: {mark: log_record_behind_end}}
  - {at: 3604ms, kind: kill_tool, when: {mark: write_awaits_floor}}
  - {at: 3608ms, kind: disk, nodes: "n4 n3", for: 44ms, disk: {bandwidth: 16KiB}}
  - {at: 3708ms, kind: kill_tool}
  - {kind: rolling_restart, nodes: all, period: 118ms, for: 20ms, at: 3736ms}
  - at: 3784ms
    kind: settings
    nodes: marked
    for: 86ms
    how: kill
    cluster: {store: {sync: always, memtable: 8KiB, compression: none}}
    when: {mark: log_segment_retired, delay: 240us}
  - {at: 3908ms, kind: kill_tool}
  - {kind: rolling_restart, nodes: all, period: 78ms, for: 20ms, at: 4016ms}
  - {at: 4078ms, kind: downgrade, nodes: n3, for: 440ms}
  - {at: 4086ms, kind: downgrade, nodes: n3, for: 780ms}
  - at: 4108ms
    kind: disk
    nodes: marked
    for: 600ms
    disk: {misdirected_write: 1/20}
    when: {mark: log_damaged, delay: 1300us}
  - {at: 4122ms, kind: disk, nodes: n3, for: 700ms, disk: {sync_error: 1/1}}
  - {kind: rolling_restart, nodes: all, period: 100ms, for: 20ms, how: kill, at: 4144ms}
  - {at: 4384ms, kind: downgrade, nodes: n5, for: 70ms}
  - {at: 4446ms, kind: downgrade, nodes: n5, for: 700ms}
  - at: 4548ms
    kind: settings
    nodes: n4
    for: 780ms
    how: kill
    cluster: {store: {sync: always, memtable: 8KiB, compression: none}}
  - at: 4700ms
    kind: settings
    nodes: "n5 n3"
    for: 340ms
    how: power
    cluster: {anti_entropy_interval: 800ms, read_repair: false}
  - {at: 4830ms, kind: cut, to: n4, from: all}
  - {at: 4896ms, kind: cut, to: n5, from: n3}
  - {at: 5338ms, kind: audit, operation: put}
  - {kind: rolling_restart, nodes: all, period: 70ms, for: 20ms, at: 5804ms}
  - {at: 5980ms, kind: kill_tool}
  - {kind: rolling_restart, nodes: all, period: 118ms, for: 20ms, how: power, at: 6278ms}
  - {at: 6564ms, kind: kill_tool}
  - {at: 6920ms, kind: downgrade, nodes: n3, for: 60ms}
  - {kind: rolling_restart, nodes: all, period: 84ms, for: 20ms, how: power, at: 7426ms}
  - {kind: rolling_restart, nodes: all, period: 80ms, for: 20ms, at: 7432ms}
  - {at: 8400ms, kind: audit}
duration: 9200ms
spelling: hashes
converge_within: 768s
expect: {progress_suffices: true, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
