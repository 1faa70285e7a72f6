# n2's compaction has failed several times on a full disk. When space returns, it must not wait
# for the rest of its delay, because writes are refused once level 0 is full.
name: compaction_waits_after_space_returns
seed_offset: 897988
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 1, pr: 0, pw: 1, sloppy: false, strict: true}
  keyspaces:
    - name: second
      prefix: "ei:1"
      n: 2
      r: 1
      w: 2
      dw: 1
      pr: 0
      pw: 0
      sloppy: false
      strict: true
      siblings: error
  partitions: 4
  vnodes: 16
  request_timeout: 1s
  gossip_interval: 480ms
  suspect_after: 750ms
  dead_after: 3150ms
  reconnect_after: 80ms
  hedge_after: 0
  handoff_interval: 750ms
  anti_entropy_interval: 1700ms
  read_repair: true
  scan: cluster
  dbsize: cluster
  restart_after_halt: 550ms
  store:
    sync: interval
    sync_interval: 3150ms
    log_segment: 16KiB
    block: 256
    compaction_rate: 64KiB
    memtable: 1KiB
    table: 1KiB
    cache: 1KiB
clients:
  - name: a
    count: 2
    key_prefix: "ei:"
    keys: 4
    context: fresh
    mix: {set: 4, get: 6, remove: 1}
    failover: true
    think_time: {low: 5ms, high: 1325ms}
    stop: 25s
  - name: b
    count: 2
    key_prefix: "ei:"
    keys: 4
    context: fresh
    timeout: 9500ms
    half_close: true
    mix: {set: 4, get: 6, remove: 1}
    failover: false
    think_time: {low: 5ms, high: 1325ms}
    stop: 25s
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 650ms}
    stop: 25s
  - {name: walker, node: any, keys: 1, mix: {scan: 1, keys: 2}, think_time: {low: 500ms}, stop: 25s}
  - name: sessions
    count: 3
    node: any
    key_prefix: sessions
    keys: 20
    value_size: 200
    ttl: 600ms
    mix: {set: 4, expire: 2, remove: 1}
    think_time: {low: 300ms}
    stop: 25s
network: {connection_timeout: 7500ms, link: {latency: {low: 55ms}}}
disk: {unsynced: lost}
expect: {sample_every: 700ms, progress_suffices: true, activity: off}
faults:
  - {at: 3130ms, kind: flap, from: n1, to: n2, for: 150ms, period: 190ms}
  - {at: 3745ms, kind: bad_sector, nodes: n2, files: log}
  - {at: 3840ms, kind: cut, to: all, from: marked, when: {mark: slow_replica_spared, delay: 6500us}}
  - {at: 4670ms, kind: disk, nodes: n2, for: 240ms, disk: {misdirected_write: 1/20}}
  - {at: 4790ms, kind: bit_rot, nodes: n2, bits: 1}
  - at: 4970ms
    kind: crash
    nodes: "n1 n2"
    for: 105ms
    how: kill
    when: {mark: listed_key_differs}
  - {at: 5s, when: {mark: expiry_cutoff_passed}, kind: clock_step, nodes: marked, by: -3s}
  - {at: 5130ms, kind: bit_rot, nodes: n2, files: table, bits: 8}
  - {at: 7240ms, kind: flap, from: n2, to: all, for: 85ms, period: 650ms}
  - {at: 7240ms, kind: bit_rot, nodes: n2, files: table, bits: 20}
  - {at: 9160ms, kind: bit_rot, nodes: n2, files: table, bits: 8}
  - {at: 9205ms, kind: pause, nodes: marked, for: 600ms, when: {mark: flush_installing, delay: 8ms}}
  - at: 9500ms
    for: 10s
    kind: disk
    nodes: random
    disk: {capacity: 48KiB, reports_free_space: true}
  - {at: 9500ms, kind: flap, from: "n1 n2", to: all, for: 1150ms, one_way: true, period: 105ms}
  - {at: 9500ms, kind: flap, from: n1, to: all, for: 110ms, period: 470ms}
  - {at: 9510ms, kind: flap, to: "n1 n2", from: n2, for: 95ms, one_way: true, period: 105ms}
  - at: 10350ms
    kind: crash
    nodes: marked
    for: 80ms
    how: power
    when: {mark: compaction_dropped}
  - {at: 10575ms, kind: disk, nodes: n2, for: 210ms, disk: {read_latency: {low: 4700ms}}}
  - {at: 11460ms, kind: flap, from: "n2 n1", to: n1, for: 800ms, one_way: true, period: 235ms}
  - at: 12465ms
    kind: crash
    nodes: marked
    for: 195ms
    how: kill
    when: {mark: flush_installing, delay: 700us}
  - {at: 14225ms, kind: bit_rot, nodes: n2, files: table, bits: 20}
  - {at: 14470ms, kind: flap, from: n2, to: all, for: 295ms, period: 215ms}
  - {at: 14835ms, kind: bad_sector, nodes: n2, files: table}
  - {at: 16530ms, kind: flap, from: n1, to: n2, for: 265ms, one_way: true, period: 260ms}
  - {at: 17285ms, kind: bad_sector, nodes: n2, files: manifest}
  - {at: 17315ms, kind: bit_rot, nodes: n2, files: table, bits: 20}
  - {at: 19235ms, kind: flap, to: n1, from: all, for: 235ms, one_way: true, period: 300ms}
  - {at: 19980ms, kind: bad_sector, nodes: n2, files: log}
  - {at: 21400ms, kind: flap, from: n1, to: n2, for: 750ms, period: 500ms}
  - {at: 21880ms, kind: bit_rot, nodes: n2, bits: 4}
  - {at: 22400ms, kind: disk, nodes: n2, for: 185ms, disk: {capacity: 64KiB}}
  - {at: 23105ms, kind: flap, to: "n1 n2", from: all, for: 235ms, one_way: true, period: 185ms}
  - {at: 23260ms, kind: bit_rot, nodes: n2, files: table, bits: 20}
  - {at: 25s, kind: audit}
  - {at: 27s, kind: tolerable_loss, for: 250ms}
  - {at: 29s, kind: audit}
duration: 31s
converge_within: 282s
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
