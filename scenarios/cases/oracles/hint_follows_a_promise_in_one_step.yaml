# In one step n2 gossips its promise, declares n1 dead, and keeps a new write for it as a hint. That
# hint has siblings from before the promise, which does not make the promise false.
# proof: harness/run/watch/run_claims.c
# - serves && hit->mark == MARK_PROGRESS_GOSSIPED
# + false
# proof: harness/run/watch/run_claims.c
# - claims_gossip(claims, host, &told);
# + claims_promise(claims, host, told.promised); claims_gossip(claims, host, &told);
name: hint_follows_a_promise_in_one_step
seed_offset: 214696
duration: 7627442645ns
converge_within: 522s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0, pr: 0, pw: 2, sloppy: true, strict: false, siblings: winner}
  partitions: 1
  vnodes: 4
  placement: ring
  request_timeout: 380ms
  gossip_interval: 100ms
  suspect_after: 1100ms
  dead_after: 210ms
  reconnect_after: 99ms
  hedge_after: 22ms
  handoff_interval: 5700ms
  anti_entropy_interval: 770ms
  read_repair: false
  restart_after_halt: 430ms
  store:
    sync: interval
    sync_interval: 73ms
    log_segment: 16KiB
    memtable: 128
    cache: 256
    block: 256
  log_level: detail
  node_settings:
    - {nodes: n3, rack: r2}
network: {connection_timeout: 4600ms, link: {latency: {low: 140us}}}
disk:
  unsynced: drawn
  write_latency: {low: 26us}
  sync_latency: {low: 26us}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 3, key_prefix: "cd:", keys: 200, context: last}
  - {name: b, count: 3, key_prefix: "cd:", keys: 200, context: last}
operations:
  - {at: 332619203ns, client: a3, node: n2, keys: "cd:169"}
  - {at: 358619203ns, client: a3, node: n1, set: "cd:169", size: 100}
  - {at: 2540437906ns, client: b3, node: n1, delete: "cd:169"}
  - {at: 4104439203ns, client: b1, node: n2, put: "cd:169", size: 100}
  - {at: 4106149203ns, client: a3, node: n2, put: "cd:169", size: 100}
faults:
  - {at: 87019203ns, kind: leave, nodes: n3}
  - {at: 96119203ns, kind: pause, nodes: "n1 n2 n3", for: 1200us}
  - {at: 129519203ns, kind: checkpoint, nodes: n2}
  - {at: 809519203ns, kind: partition, for: 450ms, groups: [n2, n3], one_way: true}
  - {at: 1296119203ns, kind: clock_step, nodes: n2, by: 86000000000ms}
  - {at: 1319119203ns, kind: restore, nodes: n2, for: 170us}
  - {at: 1406119203ns, kind: stop, nodes: n1, for: 740ms}
  - {at: 2634919203ns, kind: stop, nodes: n3, for: 1720us}
  - {at: 3033519203ns, kind: lose, nodes: "n1 n3"}
  - {at: 4078439203ns, kind: partition, for: 115740us, groups: [n2, n3]}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
