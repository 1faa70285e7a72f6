# n3 counts a damaged partition again. A write lands where the waiting scan has passed, and the scan
# then begins again at its cursor. The key must not enter the Merkle tree twice.
name: recount_meets_a_noted_write
seed_offset: 875893
cluster:
  nodes: 5
  keyspace:
    n: 3
    r: 1
    w: 1
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  partitions: 4
  vnodes: 16
  request_timeout: 400ms
  gossip_interval: 82ms
  suspect_after: 340ms
  dead_after: 1160ms
  hedge_after: 0
  handoff_interval: 300ms
  anti_entropy_interval: 1s
  read_repair: false
  scan: cluster
  restart_after_halt: 360ms
  store:
    sync: always
    sync_interval: 150ms
    log_segment: 16KiB
    table: 4KiB
    block: 512
    memtable: 2KiB
    cache: 16KiB
  node_settings:
    - {nodes: n2, clock: {offset: -300ms}}
  reconnect_after: 124ms
  limits: {inline_value: 64, requests: 16}
  founders: 4
clients:
  - name: a
    count: 4
    key_prefix: "qt:"
    keys: 12
    context: last
    half_close: true
    mix: {set: 3, expire: 4, persist: 1, getex: 2, get: 2, pttl: 1}
    failover: true
    think_time: {low: 2ms, high: 472ms}
    ttl: 1760ms
    stop: 12s
  - name: b
    count: 4
    key_prefix: "qt:"
    keys: 12
    context: last
    half_close: true
    mix: {set: 3, expire: 4, persist: 1, getex: 2, get: 2, pttl: 1}
    failover: false
    think_time: {low: 2ms, high: 472ms}
    ttl: 800ms
    stop: 12s
  - name: crowd
    count: 40
    nodes: n1
    failover: false
    key_prefix: crowd
    keys: 30
    mix: {set: 3, get: 2}
    think_time: {low: 2ms, high: 200ms}
    start: 5s
    stop: 6200ms
  - name: sessions
    count: 3
    node: any
    key_prefix: sessions
    keys: 20
    value_size: 200
    ttl: 170ms
    mix: {set: 4, expire: 2, remove: 1}
    think_time: {low: 102ms}
    stop: 12s
network: {connection_timeout: 860ms, link: {latency: {low: 400us, high: 18400us}}}
disk: {read_latency: {low: 2ms, high: 66ms}, unsynced: lost, sync_latency: {low: 2ms, high: 52ms}}
faults:
  - at: 1388ms
    kind: keyspaces
    cluster:
      keyspace:
        n: 4
        r: 2
        w: 3
        dw: 0
        pr: 0
        pw: 0
        sloppy: true
        strict: false
        atomicity: best_effort
        siblings: winner
  - {at: 2s, for: 6400ms, kind: crash, nodes: random}
  - {at: 2s, when: {mark: expiry_cutoff_passed}, kind: clock_step, nodes: marked, by: -3s}
  - {at: 2220ms, kind: reweigh, nodes: n2}
  - at: 2402ms
    kind: keyspaces
    cluster:
      keyspace:
        n: 3
        r: 1
        w: 2
        dw: 0
        pr: 0
        pw: 1
        sloppy: true
        strict: false
        atomicity: best_effort
  - {at: 2634ms, kind: leave, nodes: n2}
  - {at: 3528ms, kind: join, nodes: n5}
  - {at: 3586ms, kind: leave, nodes: n1}
  - {at: 4462ms, kind: reweigh, nodes: n4}
  - {at: 4800ms, for: 2s, kind: disk, nodes: n2, disk: {write_latency: {low: 340ms}}}
  - {at: 5160ms, kind: leave, nodes: n1}
  - {at: 6784ms, kind: disk, nodes: n3, for: 70ms, disk: {lost_write: 1/20}}
  - {at: 6802ms, kind: crash, nodes: all, for: 30ms, how: power}
  - {at: 6876ms, kind: partition, groups: [rest, "n3 n2"], for: 74ms}
  - {at: 6942ms, kind: partition, groups: [n2, rest], for: 42ms, one_way: true}
  - {at: 7276ms, kind: crash, nodes: all, for: 32ms, how: power}
  - {at: 7456ms, kind: partition, groups: [rest, n1], for: 480ms}
  - {at: 7798ms, kind: partition, groups: [n4, n2], for: 106ms, one_way: true}
  - {at: 7920ms, kind: crash, nodes: all, for: 50ms, how: power}
  - {at: 7924ms, kind: disk, nodes: n3, for: 460ms, disk: {bandwidth: 16KiB}}
  - {at: 7940ms, kind: crash, nodes: all, for: 36ms, how: power}
  - {at: 8072ms, kind: partition, groups: [rest, n1], for: 360ms}
  - {at: 8826ms, kind: bit_rot, nodes: n3, bits: 8, files: table}
  - {at: 8888ms, kind: disk, nodes: n3, for: 46ms, disk: {sync_error: 1/2}}
  - {at: 8990ms, kind: crash, nodes: all, for: 32ms, how: kill}
  - {at: 9140ms, kind: disk, nodes: n3, for: 188ms, disk: {sync_latency: {low: 580ms}}}
  - {at: 9178ms, kind: partition, groups: [n1, rest], for: 620ms}
  - {at: 9400ms, kind: partition, groups: [n4, rest], for: 740ms}
  - {at: 9664ms, kind: partition, groups: [n3, rest], for: 104ms, one_way: true}
  - {at: 9720ms, kind: bad_sector, nodes: n3}
  - {at: 9770ms, kind: crash, nodes: all, for: 50ms, how: power}
  - {at: 9800ms, kind: partition, groups: [n2, rest], for: 240ms, one_way: true}
  - {at: 10210ms, kind: partition, groups: [n3, rest], for: 92ms, one_way: true}
  - {at: 10244ms, kind: bit_rot, nodes: n3, files: table, bits: 8}
  - {at: 12s, kind: audit}
duration: 12800ms
converge_within: 4m
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
