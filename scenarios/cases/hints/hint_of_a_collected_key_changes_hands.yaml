# A restore brings back a hint for n3, which no longer owns the key. n1 is one of the heirs, and
# discards the value, because its delete has been collected. The hint must go all the same.
# proof: engine/node/repair/hints/handoff_settle.c
# - return kept.status == PEER_OK ?
# + struct bytes found, entry = replica_entry(node->replica, &hint->place, heir, hint->key); return
# + kept.status == PEER_OK && replica_get(node, entry, hint->waiter, &found) != STORE_ABSENT ?
name: hint_of_a_collected_key_changes_hands
duration: 12772602us
converge_within: 348s
seed_offset: 238856
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 4
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 76ms
  suspect_after: 290ms
  dead_after: 550ms
  handoff_interval: 2800ms
  anti_entropy_interval: 110ms
  read_repair: true
  restart_after_halt: 390ms
  store: {sync: always, sync_interval: 25ms, log_segment: 64KiB, compression: none}
  node_settings:
    - {nodes: n2, rack: r2}
  limits: {clients: 5000}
  founders: 4
network:
  connection_timeout: 41s
  link: {latency: {low: 14ms}, messages: [{kinds: put_reply, latency: {low: 10us, high: 11ms}}]}
disk: {unsynced: lost}
clients:
  - {name: a, count: 3, key_prefix: "zm:", keys: 20, context: last}
  - {name: b, count: 5, timeout: 3800ms, key_prefix: "zm:", keys: 20, context: fresh}
operations:
  - {at: 1548ms, client: a3, node: n1, set: "zm:18", size: 800}
  - {at: 2020555us, client: b4, node: n2, put: "zm:13", size: 800}
  - {at: 8884870us, client: b3, node: n2, remove: "zm:18"}
faults:
  - at: 155200us
    kind: link
    from: n1
    to: "n1 n2 n3 n4 n5"
    for: 212740us
    link: {latency: {low: 1ms, high: 590ms}}
  - {at: 336800us, kind: leave, nodes: n4}
  - at: 487940us
    kind: link
    from: n1
    to: "n1 n2 n3 n4 n5"
    for: 212740us
    link: {latency: {low: 1ms, high: 590ms}}
  - at: 1205ms
    kind: crash
    nodes: "n1 n2 n3 n4 n5"
    for: 690ms
    how: kill
    when: {mark: tombstone_collected_beside_value}
  - {at: 1548050us, kind: partition, for: 3284450us, groups: [n1, "n2 n3 n4 n5"], one_way: true}
  - {at: 1748500us, kind: join, nodes: n5}
  - at: 1790ms
    kind: crash
    nodes: n4
    for: 193300us
    how: kill
    when: {mark: hint_stored_in_joint_phase}
  - {at: 1880ms, kind: checkpoint, nodes: n1}
  - {at: 1901ms, kind: crash, nodes: n4, for: 1520ms, how: kill}
  - {at: 11490012us, kind: partition, for: 1279280us, groups: ["n1 n2 n4 n5", n3], one_way: true}
  - {at: 11746012us, kind: restore, nodes: n1, for: 1900us}
expect: {sample_every: 81ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
