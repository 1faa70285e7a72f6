# n1 loses a key soon after it has verified the key's leaf. The old verdict must not let a read
# delete the other copies.
name: wrong_tree_just_after_its_check
duration: 5600ms
converge_within: 203400ms
seed_offset: 391835
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 2, pr: 0, pw: 1, sloppy: false, strict: true}
  partitions: 2
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 47ms
  suspect_after: 170ms
  dead_after: 720ms
  hedge_after: 0
  handoff_interval: 360ms
  anti_entropy_interval: 390ms
  read_repair: false
  restart_after_halt: 97ms
  store: {sync: interval, sync_interval: 430ms, log_segment: 64KiB, memtable: 2KiB, table: 32KiB}
  redis_mode: cluster
  reconnect_after: 10ms
  scan: cluster
  scrub_interval: 510ms
network: {connection_timeout: 590ms, link: {latency: {low: 200us, high: 6400us}}}
disk:
  after_sync_error: shows
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: a, count: 3, key_prefix: "bl:", keys: 4, context: none}
  - {name: b, count: 3, key_prefix: "bl:", keys: 4, context: none}
  - {name: side, count: 2, key_prefix: side, keys: 100}
  - {name: walker, count: 1, keys: 1}
  - {name: guided, count: 2, key_prefix: guided, keys: 8}
operations:
  - {at: 170997138ns, client: b1, node: n1, get: "bl:2"}
  - {at: 326876781ns, client: b1, node: n1, get: "bl:2"}
  - {at: 374003220ns, client: guided2, node: n2, put: guided2, size: 100}
  - {at: 455361352ns, client: b1, node: n1, get: "bl:2"}
  - {at: 479886446ns, client: a2, node: n2, remove: "bl:2"}
  - {at: 526865309ns, client: a2, node: n2, remove: "bl:2"}
  - {at: 631174276ns, client: b1, node: n1, set: "bl:2", size: 100}
  - {at: 892468203ns, client: b1, node: n1, get: "bl:2"}
  - {at: 930887142ns, client: a2, node: n2, remove: "bl:2"}
  - {at: 1101581086ns, client: b1, node: n1, set: "bl:2", size: 100}
  - {at: 1230659554ns, client: a2, node: n2, remove: "bl:2"}
  - {at: 1456662564ns, client: guided1, node: n2, read: guided2}
  - {at: 1650945149ns, client: guided1, node: n2, read: guided2}
  - {at: 1735699758ns, client: a2, node: n2, get: "bl:2"}
  - {at: 1757536682ns, client: a2, node: n2, get: "bl:2"}
  - {at: 1782551177ns, client: a2, node: n2, set: "bl:2", size: 100}
  - {at: 1849165337ns, client: a2, node: n2, remove: "bl:2"}
  - {at: 2005353334ns, client: b1, node: n1, get: "bl:2"}
  - {at: 2117790693ns, client: a2, node: n2, set: "bl:2", size: 100}
  - {at: 2300618571ns, client: b1, node: n1, get: "bl:2"}
  - {at: 2850759860ns, client: b1, node: n1, get: "bl:2"}
  - {at: 2862221203ns, client: a2, node: n1, get: "bl:2"}
  - {at: 2988365618ns, client: guided2, node: n3, put: guided2, size: 100}
  - {at: 2993715734ns, client: b1, node: n1, set: "bl:2", size: 100}
faults:
  - {at: 1216ms, kind: wrong_tree, nodes: n1, for: 1500ms}
  - {at: 2659ms, kind: audit}
  - {at: 2964ms, kind: wrong_tree, nodes: n1, for: 200ms}
expect: {activity: off, marks: [leaf_verified, read_disputed, tree_mismatch]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
