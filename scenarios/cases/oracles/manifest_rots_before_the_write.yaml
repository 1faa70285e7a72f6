# A bit of n2's manifest flips early, and costs it all keys at its next start, just when n1 loses
# its disk. No replica holds the later writes then.
# proof: harness/run/watch/run_marks.c
# - hit->mark == MARK_STORE_LOST && truth
# + false && truth
name: manifest_rots_before_the_write
seed_offset: 914066
duration: 14029209us
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 2
  keyspace:
    n: 2
    r: 2
    w: 2
    dw: 0
    pr: 1
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
    siblings: winner
  keyspaces:
    - name: second
      prefix: "jw:1"
      n: 2
      r: 1
      w: 2
      dw: 0
      pr: 1
      pw: 0
      sloppy: false
      strict: false
      atomicity: best_effort
      siblings: error
  partitions: 4
  vnodes: 4
  placement: ring
  request_timeout: 220ms
  gossip_interval: 88ms
  suspect_after: 280ms
  dead_after: 520ms
  hedge_after: 14ms
  handoff_interval: 0
  anti_entropy_interval: 3800ms
  read_repair: false
  restart_after_halt: 820ms
  store:
    sync: interval
    sync_interval: 31ms
    log_segment: 16KiB
    table: 1KiB
    memtable: 4KiB
    block: 256
    cache: 16KiB
clients:
  - {name: a, count: 6, key_prefix: "jw:", keys: 20, context: last}
  - {name: b, count: 6, key_prefix: "jw:", keys: 20, context: fresh, timeout: 69ms}
  - mix: {setnx: 1}
    name: flow
    count: 2
    failover: false
    distribution: fresh
    key_prefix: "jw:f"
    value_size: 16
    keys: 60
    after_changes: 45ms
    think_time: {low: 430ms}
network: {connection_timeout: 3800ms, link: {latency: {low: 10us, high: 1300us}}}
disk: {sync_latency: {low: 500us, high: 13ms}, write_latency: {low: 2800us}, unsynced: drawn}
operations:
  - {at: 83ms, client: a5, node: n2, setnx: "jw:2"}
  - {at: 83ms, client: b6, node: n1, put: "jw:10"}
  - {at: 83ms, client: b6, node: n2, put: "jw:9"}
  - {at: 83520us, client: b3, node: n1, setnx: "jw:14", ttl: 401ms}
  - at: 83520us
    client: a6
    node: n1
    multi: "jw:16"
    ttl: 163ms
    ttl_form: pxat
    expire_if: lt
    by: 440
  - {at: 83520us, client: b2, node: n2, getset: "jw:10"}
  - {at: 83520us, client: a3, node: n2, setnx: "jw:6", ttl: 6801ms, ttl_form: px}
  - {at: 203520us, client: a2, node: n2, getset: "jw:6", ttl: 771ms, size: 4KiB}
  - {at: 233520us, client: b5, node: n2, setnx: "jw:9", ttl: 125ms, size: 1KiB}
  - {at: 263520us, client: a5, node: n1, setnx: "jw:10", ttl: 520000s, size: 4KiB}
  - {at: 293520us, client: b4, node: n1, setnx: "jw:13", size: 4KiB}
  - {at: 323520us, client: b1, node: n1, getset: "jw:17", ttl: 521ms, size: 4KiB}
  - {at: 353520us, client: b2, node: n2, setxx: "jw:12", ttl: 83000s, size: 4KiB}
  - {at: 383520us, client: b5, node: n2, incr: "jw:6", by: 570, size: 1KiB}
  - {at: 383520us, client: a1, node: n1, remove: "jw:6"}
  - {at: 385220us, client: b5, node: n1, remove: "jw:6"}
  - {at: 385580us, client: a5, node: n1, get: "jw:6"}
  - {at: 385680us, client: a5, node: n1, setnx: "jw:6", ttl: 168ms, size: 16}
  - {at: 413520us, client: b2, node: n1, setxx: "jw:17", size: 1KiB}
  - {at: 473ms, client: b2, node: n1, pttl: "jw:16", ttl_form: psetex}
  - {at: 473100us, client: b4, node: n2, remove: "jw:16"}
  - {at: 5385ms, client: b6, node: n2, incr: "jw:6"}
  - {at: 5386100us, client: a5, node: n2, read: "jw:6"}
  - {at: 7129ms, client: a2, node: n1, read: "jw:16"}
  - {at: 7129150us, client: a3, node: n2, delete: "jw:16"}
  - {at: 7179150us, client: b5, node: n1, put: "jw:16"}
  - {at: 8674ms, client: a4, node: n1, setnx: "jw:1", ttl: 436ms, ttl_form: pxat}
  - {at: 8674220us, client: b2, node: n1, getset: "jw:1", ttl: 1601ms, ttl_form: setex}
  - {at: 8686ms, client: b5, node: n1, remove: "jw:14"}
  - {at: 8686100us, client: a3, node: n1, setnx: "jw:14"}
  - {at: 8686320us, client: a4, node: n1, getset: "jw:14", ttl: 841ms}
  - {at: 8686550us, client: b4, node: n1, remove: "jw:14"}
  - {at: 11458ms, client: a1, node: n1, get: "jw:14"}
  - at: 11588ms
    client: a3
    node: n1
    incr: "jw:14"
    by: 116
    when: {mark: partition_out_of_sync, delay: 11ms}
  - at: 11588ms
    client: b4
    node: marked
    put: "jw:14"
    ttl: 7801ms
    when: {mark: partition_out_of_sync}
  - at: 11588ms
    client: a5
    node: marked
    put: "jw:14"
    ttl: 334ms
    ttl_form: psetex
    when: {mark: partition_out_of_sync, delay: 6ms}
  - {at: 11659320us, client: a1, node: n1, get: "jw:14"}
  - {at: 11659320us, client: b1, node: n2, read: "jw:16"}
  - {at: 11659320us, client: a6, node: n1, get: "jw:10"}
  - {at: 11659320us, client: a4, node: n2, get: "jw:6"}
  - {at: 11866320us, client: a2, node: n1, pttl: "jw:14"}
  - {at: 11866320us, client: b6, node: n1, read: "jw:16"}
  - {at: 11866320us, client: b5, node: n1, get: "jw:10"}
  - {at: 11866320us, client: a6, node: n1, pttl: "jw:6"}
  - {at: 11879320us, client: b6, node: n1, scan: "jw:16"}
faults:
  - {at: 1133520us, kind: bit_rot, nodes: n2, files: manifest, bits: 1}
  - {at: 4610ms, kind: disk_snapshot, nodes: n1, for: 471ms}
  - {at: 8384ms, kind: clock_step, nodes: n2, by: -2000000ms}
  - {at: 11588320us, kind: disk_rollback, nodes: n1, for: 240ms}
  - {at: 12059560us, kind: tolerable_loss, for: 14ms}
  - {at: 12080860us, kind: audit, operation: getset}
  - {at: 12182160us, kind: audit}
  - {at: 13674209us, kind: audit}
  - {at: 13718209us, kind: audit, operation: merge}
converge_within: 1s
expect: {convergence: off, activity: off}
