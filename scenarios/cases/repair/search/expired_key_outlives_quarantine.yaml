# Expiry passed over a key in quarantine, and did not come back to it once the loss was accepted.
# proof: engine/node/repair/healing.c
# - expiry_revisit_all(node);
# + expiry_revisit(node, 0);
name: expired_key_outlives_quarantine
seed_offset: 717138
duration: 4243559877ns
converge_within: 200400ms
spelling: scripts
cluster:
  nodes: 3
  keyspace:
    n: 1
    r: 1
    w: 1
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 71ms
  suspect_after: 280ms
  dead_after: 200ms
  reconnect_after: 13ms
  hedge_after: 46ms
  handoff_interval: 340ms
  anti_entropy_interval: 110ms
  read_repair: false
  restart_after_halt: 340ms
  store:
    sync: never
    sync_interval: 990ms
    log_segment: 64KiB
    memtable: 2
    table: 1KiB
    block: 32
    cache: 1
    compression: none
  auto_commit_after: 290ms
network: {connection_timeout: 1100ms, link: {latency: {low: 4ms}}}
disk: {queue_depth: 4, after_sync_error: forgets}
clients:
  - {name: a, count: 1, in_flight: 1365, timeout: 150ms, key_prefix: "hn:", keys: 1, context: last}
  - {name: eraser, count: 1, key_prefix: eraser, keys: 30}
  - {name: side, count: 2, key_prefix: side, keys: 100}
  - {name: crowd, count: 1, key_prefix: crowd, keys: 30}
operations:
  - {at: 484876465ns, client: eraser1, node: n1, remove: eraser29}
  - {at: 760774981ns, client: side1, node: n1, remove: side89}
  - {at: 1079195675ns, client: a1, node: n1, multi: "hn:0", ttl: 60ms, by: 50}
  - {at: 2087450us, client: crowd1, node: n1, set: crowd26, size: 25600}
faults:
  - {at: 1159ms, kind: disk, nodes: "n1 n2 n3", for: 114150us, disk: {bit_rot: 1/20}}
  - at: 1510150us
    kind: settings
    nodes: marked
    for: 50us
    how: power
    cluster: {anti_entropy_interval: 780ms, read_repair: false}
    when: {mark: update_runs_calls}
  - at: 1560ms
    kind: clock_drift
    nodes: marked
    for: 89150us
    drift_per_million: -200000
    when: {mark: read_disputed, delay: 2100us}
  - at: 1569100us
    kind: keyspaces
    cluster:
      keyspace:
        n: 3
        r: 2
        w: 2
        dw: 2
        pr: 0
        pw: 0
        sloppy: false
        strict: true
        atomicity: best_effort
        siblings: winner
  - {at: 2593559877ns, kind: crash, nodes: "n1 n2 n3", for: 50ms, how: power}
expect:
  progress_suffices: true
  activity: off
  marks: [damage_repaired, query_failed]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
