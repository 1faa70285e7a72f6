# n6 lost its cluster map with the end of its log, and went by the one with which it had joined.
# It dropped a partition that it did not own in that map, and with it the last copy of a write.
# proof: engine/node/replica/leftovers.c
# - if (!leftovers_are_released(node, partition))
# + if (true) return true; else if (true)
name: lost_map_drops_a_partition
seed_offset: 32588
cluster:
  nodes: 7
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n1, rack: r1}
    - {nodes: all, old_program: true}
  keyspace:
    n: {east: 1, west: 1}
    r: each
    w: all
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
  partitions: 8
  vnodes: 16
  placement: balanced
  request_timeout: 400ms
  gossip_interval: 170ms
  suspect_after: 500ms
  dead_after: 1500ms
  reconnect_after: 114ms
  hedge_after: 110ms
  handoff_interval: 11400ms
  anti_entropy_interval: 7800ms
  read_repair: false
  ask_all: true
  restart_after_halt: 600ms
  store: {sync: never, sync_interval: 176ms, log_segment: 64KiB}
  limits: {repair_rate: 64KiB}
  auto_commit_after: 440ms
  founders: 4
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 4ms, high: 38ms}}}
  connection_timeout: 2200ms
  link: {latency: {low: 7200us}}
clients:
  - name: a
    count: 4
    key_prefix: "gl:"
    keys: 80
    context: fresh
    mix: {get: 20, keys: 4, set: 60, remove: 10}
    failover: false
    values: random
    think_time: {low: 2ms, high: 294ms}
    stop: 7200ms
  - name: b
    count: 4
    key_prefix: "gl:"
    keys: 80
    context: last
    timeout: 620ms
    mix: {get: 20, keys: 4, set: 60, remove: 10}
    failover: false
    think_time: {low: 2ms, high: 294ms}
    stop: 7200ms
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 420ms}
    stop: 7200ms
  - name: bulk
    count: 2
    node: any
    key_prefix: bulk
    keys: 6
    value_size: 24KiB
    mix: {set: 1, get: 2}
    think_time: {low: 440ms}
    stop: 7200ms
disk:
  sync_latency: {low: 2ms, high: 24ms}
  unsynced: drawn
  read_latency: {low: 200us, high: 24ms}
faults:
  - at: 844ms
    kind: bad_sector
    nodes: all
    files: table
    when: {mark: write_hedged, delay: 500us}
  - {at: 896ms, kind: cut, from: marked, to: all, when: {mark: expired_value_shed, delay: 1860us}}
  - at: 916ms
    kind: bad_sector
    nodes: "n1 n2"
    files: manifest
    when: {mark: partition_compared, delay: 11200us}
  - {at: 980ms, for: 148ms, kind: upgrade, nodes: all}
  - {at: 1020ms, kind: cut, to: all, from: marked, when: {mark: partition_compared, delay: 36ms}}
  - {at: 1104ms, kind: join, nodes: n5}
  - {at: 1360ms, kind: join, nodes: n7}
  - {at: 1404ms, kind: cut, to: all, from: marked, when: {mark: values_gathered, delay: 10400us}}
  - at: 1538ms
    kind: cut
    to: all
    from: marked
    when: {mark: forward_in_doubt_retried, delay: 15ms}
  - {at: 1584ms, kind: cut, to: n2, from: all}
  - {at: 1618ms, kind: cut, to: all, from: marked, when: {mark: jammed_replica_needed}}
  - {at: 1626ms, kind: cut, from: "n5 n7", to: all}
  - {at: 1648ms, kind: bad_sector, nodes: all}
  - {at: 1798ms, kind: cut, from: n1, to: n2}
  - at: 1820ms
    kind: bad_sector
    nodes: all
    files: manifest
    when: {mark: handshake_abandoned, delay: 1140us}
  - {at: 1894ms, kind: cut, to: n5, from: all}
  - {at: 2012ms, kind: cut, to: n4, from: n3}
  - {at: 2116ms, kind: cut, to: n1, from: n3}
  - {at: 2380ms, kind: audit, operation: keys}
  - at: 2420ms
    kind: bad_sector
    nodes: all
    files: log
    when: {mark: recount_begun, delay: 340us}
  - {at: 2578ms, kind: bad_sector, nodes: "n1 n2", files: table}
  - {at: 2690ms, kind: bad_sector, nodes: "n1 n2", files: manifest, when: {mark: block_unreadable}}
  - {at: 2698ms, kind: join, nodes: n6}
  - at: 3096ms
    kind: bad_sector
    nodes: "n1 n2"
    files: table
    when: {mark: write_hedged, delay: 4ms}
  - at: 3144ms
    kind: cut
    from: marked
    to: all
    when: {mark: update_awaits_handover, delay: 2400us}
  - {at: 3200ms, kind: raise_version}
  - at: 3270ms
    kind: bad_sector
    nodes: "n1 n2"
    files: table
    when: {mark: restarted, delay: 3800us}
  - {at: 7200ms, kind: audit}
  - {at: 8s, kind: tolerable_loss, for: 100ms}
  - {at: 8800ms, kind: audit}
duration: 9600ms
converge_within: 864s
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
