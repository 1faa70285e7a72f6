# Made by dunlin-sim explore. It failed by availability: a write of hb:f198 through n3, begun at
# 12.034016 s, failed although a quorum had been within its reach: -UNAVAILABLE nothing was
# written, too few replicas can be reached
name: write_refused_beside_an_absence
seed_offset: 900817
duration: 19720200us
cluster:
  nodes: 5
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 2, sloppy: true, strict: false, siblings: winner}
  partitions: 8
  vnodes: 16
  request_timeout: 170ms
  gossip_interval: 220ms
  suspect_after: 220ms
  dead_after: 390ms
  reconnect_after: 100ms
  hedge_after: 19ms
  handoff_interval: 390ms
  anti_entropy_interval: 3500ms
  read_repair: false
  scan: cluster
  restart_after_halt: 210ms
  store: {sync: always, sync_interval: 47ms, log_segment: 64KiB, table: 32KiB, cache: 128KiB}
  clock: {offset: -5s}
  node_settings:
    - {nodes: n1, clock: {offset: 300ms}}
    - {nodes: n2, clock: {offset: -2m}}
clients:
  - {name: a, count: 6, key_prefix: "hb:", keys: 20, context: fresh, timeout: 180ms, retries: 2}
  - {name: b, count: 6, key_prefix: "hb:", keys: 20, context: fresh}
  - mix: {set: 4, get: 1}
    name: flow
    count: 5
    failover: false
    distribution: fresh
    key_prefix: "hb:f"
    value_size: 16
    keys: 200
    after_changes: 67ms
    think_time: {low: 630ms}
network: {connection_timeout: 820ms, link: {latency: {low: 740us}}}
disk: {sync_latency: {low: 2300us}, read_latency: {low: 2300us}}
faults:
  - {at: 280ms, kind: pause, nodes: n5, for: 468100us}
  - {at: 281900us, kind: backup, nodes: n3}
  - {at: 520ms, kind: flap, from: "n5 n1", to: n1, for: 14512470us, period: 300ms}
  - {at: 524800us, kind: partition, groups: [n5, rest], for: 14010970us}
  - at: 720ms
    kind: link
    from: "n1 n4"
    to: all
    for: 19000200us
    one_way: true
    link: {latency: {low: 1s}}
    when: {mark: member_declared_dead}
  - {at: 720400us, kind: audit, operation: flush}
  - {at: 761330us, kind: audit, operation: flush}
  - {at: 797430us, kind: pause, nodes: n4, for: 300ms}
  - {at: 14535870us, kind: partition, groups: ["n5 n1", rest], for: 126600us}
  - {at: 15037070us, kind: audit, operation: scan}
  - {at: 15078092us, kind: tolerable_loss, for: 3300us}
  - {at: 15398402us, kind: audit}
  - {at: 15556762us, kind: backup, nodes: n1}
operations:
  - {at: 17ms, client: a2, node: n2, remove: "hb:4"}
  - {at: 17280us, client: a4, node: n1, get: "hb:4"}
  - {at: 280400us, client: a2, node: n4, set: "hb:4"}
  - {at: 280400us, client: b4, node: n4, put: "hb:9"}
  - {at: 280400us, client: b4, node: n4, put: "hb:8"}
  - {at: 525570us, client: b3, node: n2, put: "hb:8"}
  - {at: 525570us, client: a3, node: n2, put: "hb:11"}
  - {at: 588330us, client: b4, node: n4, get: "hb:4"}
  - {at: 610400us, client: a6, node: n5, set: "hb:4"}
  - {at: 610400us, client: a6, node: n5, put: "hb:9"}
  - {at: 610400us, client: a5, node: n5, put: "hb:8", size: 9KiB}
  - {at: 719400us, client: a6, node: n4, delete: "hb:8"}
  - {at: 720900us, client: a6, node: n4, put: "hb:8"}
  - {at: 722100us, client: a2, node: n5, read: "hb:8"}
  - {at: 723200us, client: a1, node: n5, put: "hb:9"}
  - {at: 725900us, client: a4, node: n4, read: "hb:9"}
  - {at: 726300us, client: b6, node: n3, delete: "hb:9"}
  - {at: 728700us, client: a5, node: n2, read: "hb:9"}
  - {at: 728810us, client: b3, node: n2, set: "hb:9"}
  - {at: 728891us, client: a4, node: n2, set: "hb:9"}
  - {at: 730ms, client: a2, node: n1, put: "hb:9"}
  - {at: 742800us, client: a2, node: n4, set: "hb:4"}
  - {at: 742800us, client: a6, node: n4, put: "hb:9"}
  - {at: 742800us, client: b2, node: n4, put: "hb:8"}
  - {at: 748330us, client: a5, node: n4, get: "hb:4"}
  - {at: 748330us, client: a6, node: n2, read: "hb:9"}
  - {at: 748330us, client: b2, node: n1, read: "hb:8"}
  - {at: 748820us, client: b5, node: n2, set: "hb:4"}
  - {at: 749ms, client: b5, node: n3, set: "hb:4"}
  - {at: 752230us, client: b6, node: n1, get: "hb:4"}
  - {at: 752230us, client: a6, node: n3, read: "hb:9"}
  - {at: 752230us, client: b4, node: n5, read: "hb:8"}
  - {at: 761330us, client: a4, node: n4, scan: "hb:8"}
  - {at: 762730us, client: a5, node: n4, read: "hb:9"}
  - {at: 765730us, client: a3, node: n3, read: "hb:9"}
  - {at: 766360us, client: a4, node: n2, read: "hb:9"}
  - {at: 766436us, client: b3, node: n2, read: "hb:9"}
  - {at: 778330us, client: a4, node: n5, get: "hb:4"}
  - {at: 778480us, client: b6, node: n3, remove: "hb:4"}
  - {at: 778590us, client: a5, node: n2, remove: "hb:4"}
  - {at: 780620us, client: b5, node: n2, put: "hb:9"}
  - {at: 783100us, client: a4, node: n1, set: "hb:4"}
  - {at: 783520us, client: b1, node: n2, set: "hb:4"}
  - {at: 783750us, client: b4, node: n3, get: "hb:4"}
  - {at: 784320us, client: a2, node: n1, delete: "hb:9"}
  - {at: 798310us, client: a4, node: n5, get: "hb:4"}
  - {at: 798310us, client: a4, node: n5, read: "hb:9"}
  - {at: 798310us, client: b2, node: n2, read: "hb:8"}
  - {at: 798740us, client: b5, node: n1, get: "hb:4"}
  - {at: 798740us, client: a2, node: n5, read: "hb:9"}
  - {at: 798740us, client: a5, node: n2, read: "hb:8"}
  - {at: 799940us, client: a4, node: n3, set: "hb:4", size: 9KiB}
  - {at: 800040us, client: b3, node: n2, get: "hb:4"}
  - {at: 801840us, client: b2, node: n5, get: "hb:4"}
  - {at: 807140us, client: b4, node: n2, set: "hb:4"}
  - {at: 808120us, client: a5, node: n3, get: "hb:4"}
  - {at: 816590us, client: b3, node: n4, set: "hb:4"}
  - {at: 904800us, client: b2, node: n1, set: "hb:4"}
  - {at: 914800us, client: b2, node: n4, get: "hb:4"}
  - {at: 932800us, client: b1, node: n2, set: "hb:4"}
  - {at: 980400us, client: a5, node: n3, delete: "hb:9"}
  - {at: 980494us, client: b3, node: n5, put: "hb:9"}
  - {at: 981330us, client: b6, node: n5, set: "hb:11"}
  - {at: 983294us, client: a5, node: n3, put: "hb:9"}
  - {at: 984794us, client: b4, node: n2, read: "hb:9"}
  - {at: 1030330us, client: b5, node: n4, get: "hb:11"}
  - {at: 1045330us, client: a1, node: n4, set: "hb:11"}
  - {at: 1047830us, client: a2, node: n3, set: "hb:11"}
  - {at: 1287430us, client: b1, node: n5, set: "hb:4"}
  - {at: 4013ms, client: a5, node: n1, set: "hb:4"}
  - {at: 4014500us, client: b6, node: n2, scan: "hb:4"}
  - {at: 11085ms, client: b4, node: n2, set: "hb:11"}
  - {at: 11085250us, client: a6, node: n1, set: "hb:11"}
  - {at: 11085350us, client: b3, node: n2, keys: "hb:11"}
  - {at: 11085447us, client: a4, node: n2, remove: "hb:11"}
  - {at: 14542470us, client: b6, node: n3, put: "hb:8"}
  - {at: 14542470us, client: b1, node: n5, put: "hb:11"}
  - {at: 14895770us, client: b5, node: n3, set: "hb:4"}
  - {at: 14896580us, client: b4, node: n4, set: "hb:4"}
converge_within: 390s
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
