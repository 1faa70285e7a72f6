# The first map of a cluster with an old founder has no linearizable keyspace, whatever the files
# say. Its clients sent the commands of sets, which the nodes rightly refused.
# proof: harness/scenario/scenario_cluster.c
# - && !scenario_begins_with_old_program(scenario)
name: sets_after_an_old_founder
edition: 2
seed_offset: 319300
cluster:
  nodes: 7
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  keyspaces:
    - {name: second, prefix: "gv:1", linearizable: true, n: 3, atomicity: best_effort}
  partitions: 4
  vnodes: 4
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 48ms
  suspect_after: 280ms
  dead_after: 750ms
  handoff_interval: 490ms
  anti_entropy_interval: 210ms
  read_repair: false
  scan: cluster
  restart_after_halt: 160ms
  store: {sync: always, sync_interval: 43ms, log_segment: 16KiB}
  reconnect_after: 25ms
  hedge_after: 29ms
  node_settings:
    - {nodes: n1, old_program: true, old_version: 8}
  founders: 4
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
clients:
  - name: a
    count: 4
    key_prefix: "gv:"
    keys: 2
    context: fresh
    timeout: 8ms
    ttl: 59ms
    mix: {setnx: 1, cas: 1, get: 12}
    failover: true
    think_time: {low: 1ms, high: 236ms}
    stop: 7800ms
  - name: b
    count: 4
    key_prefix: "gv:"
    keys: 2
    context: fresh
    timeout: 6400ms
    request: {pr: 1, pw: 1}
    ttl: 59ms
    mix: {setnx: 1, cas: 1, get: 12}
    failover: false
    think_time: {low: 1ms, high: 236ms}
    stop: 7800ms
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 72ms}
    stop: 7800ms
network: {connection_timeout: 1800ms, link: {latency: {low: 5100us}}, host_bandwidth: 0}
disk: {read_latency: {low: 2200us}, unsynced: lost}
faults:
  - {at: 710ms, for: 38ms, kind: upgrade, nodes: all}
  - {at: 1212ms, kind: join, nodes: n7}
  - {at: 1633ms, kind: join, nodes: n5}
  - {at: 1961ms, kind: checkpoint, nodes: n3}
  - {at: 3284ms, kind: cut, to: all, from: random}
  - {at: 3361ms, kind: cut, from: random, to: all}
  - {at: 3445ms, kind: disk_wipe, nodes: n3, for: 25ms}
  - {at: 3450ms, kind: flap, to: n2, from: all, for: 83ms, period: 89ms}
  - {at: 3848ms, kind: replace, to: n6, from: n5}
  - {at: 3876ms, kind: upgrade, nodes: "n1 n4", for: 300ms}
  - {at: 3897ms, kind: restore, nodes: n3, for: 22ms}
  - {at: 3995ms, kind: cut, to: all, from: random}
  - at: 4172ms
    kind: crash
    nodes: marked
    for: 210ms
    how: power
    when: {mark: hint_stored, delay: 50ms}
  - {at: 4186ms, kind: pause, nodes: all, for: 17ms, when: {mark: write_meets_newer}}
  - {at: 4253ms, kind: crash, nodes: n2, for: 35ms, how: power}
  - {at: 4559ms, kind: crash, nodes: all, for: 140ms, how: power}
  - {at: 4617ms, kind: cut, from: random, to: all}
  - {at: 4657ms, kind: disk_wipe, nodes: n3, for: 110ms}
  - {at: 4797ms, kind: flap, from: n4, to: n2, for: 18ms, period: 76ms}
  - {at: 4935ms, kind: flap, to: n4, from: n2, for: 30ms, period: 43ms}
  - at: 5s
    kind: disk
    nodes: all
    for: 18ms
    disk: {refusal: 1/1}
    when: {mark: read_repairs_first}
  - {at: 5347ms, kind: flap, from: n3, to: all, for: 21ms, period: 54ms}
  - {at: 5369ms, kind: crash, nodes: n1, for: 54ms, how: power}
  - {at: 5487ms, kind: crash, nodes: all, for: 22ms, how: kill}
  - {at: 5539ms, kind: flap, to: n4, from: n1, for: 71ms, period: 150ms}
  - {at: 5547ms, kind: crash, nodes: n3, for: 35ms, how: kill}
  - {at: 5554ms, kind: flap, to: n4, from: n2, for: 76ms, period: 32ms}
  - {at: 5965ms, kind: cut, from: random, to: all}
  - {at: 6120ms, kind: audit, operation: setnx}
  - {at: 6142ms, kind: raise_version}
  - {at: 6372ms, kind: flap, to: n3, from: all, for: 210ms, period: 46ms}
  - {at: 6631ms, kind: cut, from: random, to: all}
  - {at: 6674ms, kind: cut, to: all, from: random}
  - {at: 7018ms, kind: raise_version}
  - {at: 7043ms, kind: flap, from: n1, to: n4, for: 180ms, period: 30ms}
  - {at: 7800ms, kind: audit}
duration: 8200ms
spelling: sets
converge_within: 209400ms
expect: {activity: off}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
