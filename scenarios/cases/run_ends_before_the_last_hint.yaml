# The run ends before a damaged node has delivered its hints, which count as copies.
# proof: harness/run/final/run_left_hints.c
# - || left->hints.items[i].is_delayed
# +
name: run_ends_before_the_last_hint
seed_offset: 379551
edition: 2
cluster:
  nodes: 3
  keyspace:
    n: 3
    r: 1
    w: 1
    dw: 1
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 445ms
  suspect_after: 1100ms
  dead_after: 3500ms
  reconnect_after: 320ms
  hedge_after: 40ms
  handoff_interval: 13s
  anti_entropy_interval: 0
  read_repair: false
  scan: cluster
  restart_after_halt: 850ms
  store: {sync: always, sync_interval: 250ms, log_segment: 16KiB, memtable: 8KiB, block: 1KiB}
  auto_commit_after: 750ms
  limits: {inline_value: 64}
  node_settings:
    - {nodes: n2, clock: {offset: -100ms}}
    - {nodes: all, old_program: true, old_version: 11}
clients:
  - name: a
    count: 3
    key_prefix: "se:"
    keys: 200
    context: last
    half_close: true
    mix: {set: 60, get: 80, multi: 40}
    distribution: fresh
    failover: false
    rate: 7
    stop: 24s
  - name: b
    count: 3
    key_prefix: "se:"
    keys: 200
    context: fresh
    retries: 2
    mix: {set: 60, get: 80, multi: 40}
    distribution: fresh
    failover: false
    rate: 7
    stop: 24s
network: {connection_timeout: 3500ms, link: {latency: {low: 41500us}}}
disk: {queue_depth: 4, sync_latency: {low: 5ms, high: 315ms}, unsynced: drawn}
faults:
  - {at: 2500ms, for: 425ms, kind: upgrade, nodes: all}
  - at: 3270ms
    kind: bit_rot
    nodes: n2
    bits: 4
    when: {mark: write_waits_for_removal, delay: 11500us}
  - at: 3535ms
    kind: disk
    nodes: marked
    for: 120ms
    disk: {capacity: 4KiB, reports_free_space: true}
    when: {mark: read_out_of_sync, delay: 200ms}
  - at: 4655ms
    kind: disk
    nodes: marked
    for: 1900ms
    disk: {read_latency: {low: 385ms}}
    when: {mark: leaf_verified}
  - at: 4695ms
    kind: disk
    nodes: "n3 n1"
    for: 1050ms
    disk: {capacity: 48KiB, reports_free_space: true}
  - {at: 4870ms, kind: flap, from: n1, to: all, for: 345ms, one_way: true, period: 115ms}
  - at: 5505ms
    kind: disk
    nodes: marked
    for: 1950ms
    disk: {read_error: 1/4}
    when: {mark: peer_restart_voids_sessions}
  - {at: 5780ms, kind: bit_rot, nodes: n2, bits: 20, when: {mark: started_empty, delay: 3500us}}
  - at: 5905ms
    kind: bit_rot
    nodes: n2
    files: log
    bits: 20
    when: {mark: expired_removed_by_merge, delay: 5ms}
  - {at: 6275ms, kind: bit_rot, nodes: n2, files: table, bits: 4, when: {mark: ballot_outbid}}
  - {at: 7500ms, kind: raise_version}
  - {at: 8485ms, kind: bit_rot, nodes: n2, files: log, bits: 20, when: {mark: hint_passed_to_heirs}}
  - at: 9650ms
    kind: disk
    nodes: marked
    for: 200ms
    disk: {bit_rot: 1/20}
    when: {mark: paxos_map_chosen, delay: 1400us}
  - {at: 10110ms, kind: bit_rot, nodes: n2, files: table, bits: 4}
  - at: 10280ms
    kind: disk
    nodes: marked
    for: 135ms
    disk: {read_latency: {low: 5s}}
    when: {mark: partition_out_of_sync, delay: 800us}
  - at: 10450ms
    kind: bit_rot
    nodes: n2
    files: table
    bits: 20
    when: {mark: expiry_cutoff_passed}
  - {at: 10600ms, kind: bit_rot, nodes: n2, files: manifest, bits: 1}
  - at: 11420ms
    kind: disk
    nodes: marked
    for: 1950ms
    disk: {sync_latency: {low: 27500ms}}
    when: {mark: comparison_owed_for_hints}
  - {at: 11845ms, kind: flap, from: n3, to: n2, for: 355ms, period: 370ms}
  - {at: 11890ms, kind: bit_rot, nodes: n2, files: log, bits: 4}
  - {at: 14995ms, kind: disk, nodes: n1, for: 1850ms, disk: {read_error: 1/1}}
  - {at: 17825ms, kind: disk, nodes: n1, for: 60ms, disk: {read_latency: {low: 3950ms}}}
  - {at: 18625ms, kind: disk, nodes: all, for: 950ms, disk: {capacity: 64KiB}}
  - {at: 22355ms, kind: bit_rot, nodes: n2, bits: 20}
  - {at: 22395ms, kind: flap, to: "n3 n2", from: n1, for: 1950ms, period: 225ms}
  - {at: 23500ms, kind: flap, to: n3, from: all, for: 1200ms, period: 355ms}
  - {at: 24s, kind: audit}
duration: 26s
converge_within: 1s
expect: {convergence: off, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
