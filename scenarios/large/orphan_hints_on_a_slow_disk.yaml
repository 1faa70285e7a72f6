# n3 passes its hints for a removed member on one at a time. With reads of up to 200 ms and a cache
# of 1 KiB that takes minutes, but must keep advancing.
name: orphan_hints_on_a_slow_disk
proves: hints for a removed member keep moving on a very slow disk
seed_offset: 812922
cluster:
  nodes: 6
  keyspace: {n: 3, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 1
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 450ms
  suspect_after: 1200ms
  dead_after: 1900ms
  hedge_after: 70ms
  handoff_interval: 600ms
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 750ms
  store:
    sync: interval
    sync_interval: 3s
    log_segment: 16KiB
    memtable: 1KiB
    table: 512
    block: 128
    cache: 1KiB
  node_settings:
    - {nodes: n2, rack: r1}
  reconnect_after: 95ms
  fixed_limits: {compaction_piece: 1KiB, manifest: 1KiB}
  founders: 5
clients:
  - name: a
    count: 5
    key_prefix: "lj:"
    keys: 1
    context: last
    mix: {set: 5, get: 4, remove: 1}
    failover: false
    think_time: {low: 5ms, high: 1845ms}
    stop: 40s
  - name: b
    count: 5
    key_prefix: "lj:"
    keys: 1
    context: fresh
    mix: {set: 5, get: 4, remove: 1}
    failover: false
    think_time: {low: 5ms, high: 1845ms}
    stop: 40s
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 500ms}
    stop: 40s
  - name: busy
    count: 3
    node: any
    key_prefix: busy
    keys: 150
    value_size: 120
    values: random
    mix: {set: 6, get: 2, remove: 1}
    think_time: {low: 215ms}
    stop: 40s
  - name: loader
    count: 10
    node: any
    key_prefix: loader
    keys: 200
    distribution: fresh
    value_size: 400
    mix: {set: 1}
    think_time: {low: 5ms}
    stop: 3500ms
network:
  connection_timeout: 2250ms
  link:
    latency: {low: 6500us}
    messages:
      - {kinds: "put write", latency: {kind: pareto, low: 155ms, high: 20s, shape_hundredths: 80}}
disk: {read_latency: {low: 5ms, high: 200ms}}
faults:
  - {at: 750ms, for: 3500ms, kind: crash, nodes: n2}
  - {at: 2050ms, for: 10500ms, kind: crash, nodes: n2}
  - {at: 4s, when: {mark: hint_removed, occurrence: 3}, kind: cut, from: marked, to: all}
  - {at: 4500ms, when: {mark: tree_fetched_whole, delay: 95ms}, kind: cut, from: marked, to: all}
  - {at: 5040ms, kind: reweigh, nodes: n4}
  - at: 5410ms
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "lj:1"
          n: 3
          r: 3
          w: 2
          dw: 2
          pr: 0
          pw: 0
          sloppy: false
          strict: false
  - {at: 6820ms, kind: join, nodes: n6}
  - {at: 7500ms, kind: lose, nodes: n2}
  - {at: 9340ms, kind: join, nodes: n6}
  - {at: 10950ms, kind: suspend, nodes: n2, for: 130ms}
  - {at: 11350ms, kind: link, from: "n1 n4", to: n5, for: 1900ms, link: {latency: {low: 250ms}}}
  - at: 11350ms
    kind: disk
    nodes: all
    for: 410ms
    disk: {refusal: 1/1}
    when: {mark: read_repairs_first}
  - {at: 11550ms, kind: partition, groups: [n3, n2], for: 850ms, one_way: true}
  - {at: 11755ms, kind: partition, groups: [rest, n2], for: 385ms}
  - {at: 12830ms, kind: link, from: n3, to: n5, for: 120ms, link: {latency: {low: 110ms}}}
  - {at: 12885ms, kind: suspend, nodes: "n2 n4", for: 950ms}
  - at: 13080ms
    kind: crash
    nodes: marked
    for: 225ms
    how: power
    when: {mark: hint_stored, delay: 250ms}
  - {at: 13115ms, kind: suspend, nodes: n3, for: 110ms}
  - {at: 13140ms, kind: link, from: n1, to: all, for: 70ms, link: {latency: {low: 1300ms}}}
  - {at: 13895ms, kind: checkpoint, nodes: n2}
  - {at: 14010ms, kind: pause, nodes: all, for: 255ms}
  - {at: 14055ms, kind: partition, groups: [rest, n3], for: 550ms, one_way: true}
  - {at: 14070ms, kind: crash, nodes: "n4 n5", for: 1300ms, how: power}
  - {at: 14240ms, kind: pause, nodes: all, for: 60ms}
  - {at: 14795ms, kind: partition, groups: [n1, n5], for: 115ms}
  - {at: 16595ms, kind: link, from: n1, to: n4, for: 385ms, link: {latency: {low: 130ms}}}
  - {at: 16670ms, kind: partition, groups: [n1, rest], for: 180ms}
  - {at: 19650ms, kind: leave, nodes: n1}
  - {at: 30065ms, kind: suspend, nodes: n2, for: 465ms}
  - at: 30225ms
    kind: disk
    nodes: all
    for: 150ms
    disk: {refusal: 1/1}
    when: {mark: read_repairs_first}
  - {at: 30295ms, kind: partition, groups: [n1, n2], for: 110ms}
  - {at: 31270ms, kind: suspend, nodes: n5, for: 500ms}
  - {at: 31760ms, kind: crash, nodes: n3, for: 500ms, how: power}
  - {at: 33080ms, kind: partition, groups: [n1, n3], for: 550ms}
  - {at: 33560ms, kind: pause, nodes: n4, for: 1550ms}
  - {at: 33830ms, kind: pause, nodes: n4, for: 60ms}
  - at: 33890ms
    kind: disk
    nodes: all
    for: 750ms
    disk: {refusal: 1/1}
    when: {mark: read_repairs_first}
  - {at: 33985ms, kind: partition, groups: [rest, "n2 n4"], for: 360ms}
  - {at: 34125ms, kind: suspend, nodes: n3, for: 245ms}
  - {at: 34125ms, kind: pause, nodes: n1, for: 1100ms}
  - at: 34655ms
    kind: disk
    nodes: all
    for: 1300ms
    disk: {refusal: 1/1}
    when: {mark: read_repairs_first}
  - {at: 35345ms, kind: cut, to: all, from: marked, when: {mark: read_repairs_first}}
  - {at: 35845ms, kind: crash, nodes: "n1 n2", for: 950ms, how: power}
  - at: 35870ms
    kind: link
    to: n2
    from: n3
    for: 1750ms
    one_way: true
    link: {latency: {low: 2050ms}}
  - {at: 35925ms, kind: suspend, nodes: n3, for: 700ms}
  - {at: 35935ms, kind: cut, from: marked, to: all, when: {mark: read_repairs_first}}
  - {at: 36445ms, kind: suspend, nodes: n3, for: 115ms}
  - {at: 36750ms, kind: partition, groups: [n5, rest], for: 105ms, one_way: true}
  - {at: 36760ms, kind: pause, nodes: n2, for: 150ms}
  - {at: 40s, kind: audit}
  - {at: 42s, kind: tolerable_loss, for: 250ms}
  - {at: 44s, kind: audit}
duration: 46s
converge_within: 4m
expect: {progress_suffices: true, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
