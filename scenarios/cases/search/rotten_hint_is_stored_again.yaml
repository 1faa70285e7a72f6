# Bit rot destroys a synced hint on n4. A later write brings the same siblings again, but the disk
# refuses it and the power fails. The new hint was never safe, and n4 never said that it was.
name: rotten_hint_is_stored_again
seed_offset: 936764
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: true}
  partitions: 1
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 470ms
  suspect_after: 750ms
  dead_after: 1s
  hedge_after: 30ms
  handoff_interval: 30s
  anti_entropy_interval: 31s
  read_repair: false
  scan: cluster
  restart_after_halt: 1150ms
  store:
    sync: interval
    sync_interval: 2600ms
    log_segment: 64KiB
    memtable: 1KiB
    compression: zstd
    table: 1KiB
    block: 512
    cache: 0
  reconnect_after: 395ms
  limits: {inline_value: 64}
clients:
  - name: a
    count: 5
    key_prefix: "an:"
    keys: 4
    context: none
    request: {pr: 1, pw: 1}
    mix: {put: 6, read: 2, merge: 1, delete: 1}
    failover: true
    think_time: {low: 5ms, high: 1950ms}
    stop: 39s
  - name: b
    count: 5
    key_prefix: "an:"
    keys: 4
    context: none
    timeout: 65ms
    retries: 2
    mix: {put: 6, read: 2, merge: 1, delete: 1}
    failover: true
    think_time: {low: 5ms, high: 1950ms}
    stop: 39s
  - name: large
    count: 3
    node: any
    key_prefix: large
    keys: 30
    value_size: 200
    values: random
    mix: {set: 6, get: 3, remove: 1}
    think_time: {low: 245ms}
    stop: 39s
  - name: bulk
    count: 2
    node: any
    key_prefix: bulk
    keys: 6
    value_size: 24KiB
    mix: {set: 1, get: 2}
    think_time: {low: 1200ms}
    stop: 39s
network: {connection_timeout: 2s, link: {latency: {low: 15ms}}}
disk: {unsynced: drawn}
faults:
  - {at: 3660ms, kind: flap, to: n3, from: n4, for: 1900ms, period: 365ms}
  - {at: 4325ms, kind: crash, nodes: n3, for: 800ms, how: power}
  - at: 6475ms
    kind: disk
    nodes: all
    for: 1650ms
    disk: {refusal: 1/1}
    when: {mark: read_repairs_first}
  - {at: 7230ms, kind: crash, nodes: n4, for: 250ms, how: power, when: {mark: values_relocated}}
  - {at: 7355ms, kind: crash, nodes: n1, for: 120ms, how: kill}
  - {at: 8010ms, kind: crash, nodes: n2, for: 500ms, how: power}
  - {at: 9560ms, kind: crash, nodes: n5, for: 275ms, how: power}
  - {at: 10830ms, kind: disk, nodes: n4, for: 1700ms, disk: {bit_rot: 1/8}}
  - {at: 11380ms, kind: crash, nodes: "n4 n2", for: 65ms, how: power}
  - {at: 12370ms, kind: flap, from: n2, to: n1, for: 110ms, one_way: true, period: 465ms}
  - {at: 15675ms, kind: flap, from: n5, to: all, for: 150ms, period: 175ms}
  - {at: 16440ms, kind: crash, nodes: all, for: 120ms, how: power}
  - {at: 17080ms, kind: crash, nodes: n4, for: 115ms, how: power, when: {mark: values_relocated}}
  - {at: 17480ms, kind: crash, nodes: n5, for: 650ms, how: power}
  - {at: 17970ms, kind: crash, nodes: n4, for: 195ms, how: power}
  - {at: 18145ms, kind: stop, nodes: marked, for: 1050ms, when: {mark: write_forwarded}}
  - {at: 19160ms, kind: crash, nodes: n3, for: 350ms, how: power}
  - {at: 22585ms, kind: stop, nodes: marked, for: 1350ms, when: {mark: write_forwarded}}
  - {at: 23130ms, kind: crash, nodes: "n1 n5", for: 100ms, how: power}
  - {at: 23220ms, kind: crash, nodes: n2, for: 480ms, how: power}
  - {at: 23645ms, kind: crash, nodes: n1, for: 260ms, how: power}
  - {at: 24825ms, kind: crash, nodes: all, for: 100ms, how: power}
  - {at: 26985ms, kind: flap, from: n5, to: all, for: 900ms, one_way: true, period: 270ms}
  - {at: 28445ms, kind: flap, from: n2, to: n3, for: 750ms, one_way: true, period: 295ms}
  - {at: 29980ms, kind: crash, nodes: all, for: 1350ms, how: power}
  - {at: 30450ms, kind: crash, nodes: n1, for: 105ms, how: power}
  - {at: 30645ms, kind: crash, nodes: n2, for: 700ms, how: power}
  - {at: 31545ms, kind: crash, nodes: n3, for: 470ms, how: power}
  - {at: 32050ms, kind: flap, to: "n3 n5", from: n5, for: 345ms, one_way: true, period: 650ms}
  - {at: 32110ms, kind: crash, nodes: all, for: 325ms, how: power}
  - {at: 32170ms, kind: crash, nodes: n5, for: 800ms, how: kill}
  - {at: 32690ms, kind: crash, nodes: n3, for: 800ms, how: kill}
  - {at: 32930ms, kind: crash, nodes: n4, for: 435ms, how: power}
  - {at: 35705ms, kind: flap, from: n5, to: n1, for: 115ms, one_way: true, period: 235ms}
  - at: 36790ms
    kind: crash
    nodes: marked
    for: 430ms
    how: power
    when: {mark: hint_stored, delay: 250ms}
  - {at: 39s, kind: audit}
duration: 41s
converge_within: 34m
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
