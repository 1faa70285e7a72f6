# While n grows from 1 to 2, n1 loses its disk and n2 goes down with the last copy of a write. A
# backup without n2 must report the partition as at risk, although n2 is not yet its replica.
# proof: engine/cluster/backup_risk.c
# - return map_partition_moves(evidence->contents, partition) &&
# + return false &&
# proof: engine/cluster/backup_risk.c
# - writes->keyspace->sloppy && has_member
# + false && has_member
name: backup_without_the_next_replica
seed_offset: 635109
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 1, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 1
  vnodes: 4
  placement: balanced
  request_timeout: 400ms
  gossip_interval: 138ms
  suspect_after: 400ms
  dead_after: 1200ms
  hedge_after: 60ms
  handoff_interval: 6800ms
  anti_entropy_interval: 7s
  read_repair: false
  restart_after_halt: 780ms
  store:
    sync: interval
    sync_interval: 52ms
    log_segment: 16KiB
    memtable: 1KiB
    table: 1KiB
    block: 512
    cache: 16KiB
  node_settings:
    - {nodes: n1, clock: {offset: 40ms}}
  reconnect_after: 22ms
clients:
  - name: a
    count: 3
    key_prefix: "ef:"
    keys: 200
    context: last
    timeout: 16400us
    distribution: fresh
    mix: {put: 4, delete: 3, read: 1}
    failover: false
    think_time: {low: 2ms, high: 378ms}
    stop: 12400ms
  - name: b
    count: 3
    key_prefix: "ef:"
    keys: 200
    context: fresh
    distribution: fresh
    mix: {put: 4, delete: 3, read: 1}
    failover: true
    think_time: {low: 2ms, high: 378ms}
    stop: 12400ms
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 140ms}
    stop: 12400ms
  - name: loader
    count: 10
    node: any
    key_prefix: loader
    keys: 200
    distribution: fresh
    value_size: 400
    mix: {set: 1}
    think_time: {low: 2ms}
    stop: 1400ms
  - name: sessions
    count: 3
    node: any
    key_prefix: sessions
    keys: 20
    value_size: 200
    ttl: 260ms
    mix: {set: 4, expire: 2, remove: 1}
    think_time: {low: 98ms}
    stop: 12400ms
network: {connection_timeout: 1180ms, link: {latency: {low: 400us, high: 46ms}}}
faults:
  - at: 1424ms
    kind: keyspaces
    cluster: {keyspace: {n: 2, r: 1, w: 2, dw: 2, pr: 0, pw: 0, sloppy: false, strict: false}}
  - {at: 1588ms, kind: flap, from: n2, to: n3, for: 74ms, period: 300ms}
  - {at: 1596ms, kind: suspend, nodes: n3, for: 32ms}
  - {at: 1600ms, when: {mark: hint_removed, occurrence: 3}, kind: cut, from: marked, to: all}
  - {at: 1800ms, for: 100ms, kind: disk_wipe, nodes: n2}
  - {at: 1800ms, when: {mark: tree_fetched_whole, delay: 34ms}, kind: cut, from: marked, to: all}
  - {at: 1872ms, kind: pause, nodes: n3, for: 220ms}
  - {at: 2s, when: {mark: expiry_cutoff_passed}, kind: clock_step, nodes: marked, by: -3s}
  - {at: 2434ms, kind: disk, nodes: n1, for: 34ms, disk: {capacity: 4KiB}}
  - {at: 2496ms, kind: disk_wipe, nodes: n1, for: 700ms}
  - {at: 2794ms, kind: flap, from: n2, to: all, for: 26ms, period: 40ms}
  - {at: 2800ms, for: 6200ms, kind: crash, nodes: random}
  - {at: 2992ms, kind: slow, nodes: n3, for: 28ms, step_cost: {low: 3ms}}
  - {at: 2998ms, kind: flap, to: n2, from: n3, for: 680ms, period: 140ms}
  - {at: 3272ms, kind: flap, to: n2, from: n3, for: 42ms, period: 86ms}
  - {at: 3712ms, kind: bit_rot, nodes: n1, files: manifest, bits: 1}
  - {at: 4118ms, kind: flap, to: n3, from: all, for: 166ms, period: 240ms}
  - {at: 4452ms, kind: flap, to: n2, from: all, for: 46ms, one_way: true, period: 140ms}
  - {at: 4910ms, kind: flap, from: n3, to: all, for: 740ms, period: 220ms}
  - {at: 5050ms, kind: backup, nodes: n1}
  - {at: 5074ms, kind: pause, nodes: n2, for: 30ms}
  - {at: 5534ms, kind: slow, nodes: n3, for: 114ms, step_cost: {low: 2ms}}
  - {at: 5538ms, kind: leave, nodes: n1}
  - {at: 5902ms, kind: slow, nodes: n2, for: 30ms, step_cost: {low: 2200us}}
  - {at: 6190ms, kind: lose, nodes: n2}
  - {at: 7772ms, kind: checkpoint, nodes: all}
  - {at: 8004ms, kind: slow, nodes: n3, for: 46ms, step_cost: {low: 9400us}}
  - {at: 8258ms, kind: slow, nodes: n1, for: 30ms, step_cost: {low: 2ms}}
  - {at: 8310ms, kind: disk_wipe, nodes: n1, for: 200ms}
  - {at: 8924ms, kind: slow, nodes: n1, for: 640ms, step_cost: {low: 3800us}}
  - {at: 8974ms, kind: slow, nodes: n2, for: 220ms, step_cost: {low: 10600us}}
  - {at: 9494ms, kind: pause, nodes: n3, for: 540ms}
  - {at: 10044ms, kind: pause, nodes: n3, for: 94ms}
  - {at: 10602ms, kind: pause, nodes: n3, for: 62ms}
  - {at: 10934ms, kind: flap, from: n2, to: n1, for: 84ms, period: 104ms}
  - {at: 11070ms, kind: disk, nodes: n1, for: 280ms, disk: {refusal: 1/4}}
  - {at: 11966ms, kind: backup, nodes: n2}
  - {at: 12004ms, kind: pause, nodes: n1, for: 260ms}
  - {at: 12400ms, kind: audit}
  - {at: 13200ms, kind: tolerable_loss, for: 100ms}
  - {at: 14s, kind: audit}
duration: 14800ms
converge_within: 10m
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
