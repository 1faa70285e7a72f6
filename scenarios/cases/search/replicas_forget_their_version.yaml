# Both replicas lost the cluster version with their manifests. They compared before they knew it
# again, so neither told of its hole, and no loss was reported.
# proof: engine/node/replica/loss/loss.c
# - return node_cluster_version(node) != 0;
# + return node != NULL;
name: replicas_forget_their_version
duration: 4833704549ns
converge_within: 216600ms
seed_offset: 729060
cluster:
  nodes: 3
  keyspace:
    n: 2
    r: 2
    w: 1
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  keyspaces:
    - name: second
      prefix: "ko:1"
      n: 2
      r: 2
      w: 1
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: false
      atomicity: best_effort
  partitions: 1
  vnodes: 16
  placement: balanced
  request_timeout: 12500us
  gossip_interval: 91ms
  suspect_after: 170ms
  dead_after: 550ms
  reconnect_after: 42ms
  hedge_after: 97ms
  handoff_interval: 610ms
  anti_entropy_interval: 520ms
  read_repair: true
  restart_after_halt: 140ms
  store:
    sync: interval
    sync_interval: 1s
    log_segment: 16KiB
    table: 512
    memtable: 1
    block: 32
    cache: 1
    compression: none
  auto_commit_after: 600ms
  scrub_interval: 620ms
  limits: {hints: 4KiB, requests: 1}
network: {connection_timeout: 1300ms, link: {latency: {low: 4500us}}}
clients:
  - {name: a, count: 1, key_prefix: "ko:", keys: 80, context: fresh}
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 2630581181ns, client: a1, node: n3, set: "ko:65", size: 3542}
faults:
  - {at: 1864375049ns, kind: bit_rot, nodes: "n1 n2 n3", files: manifest, bits: 20}
  - {at: 3234181181ns, kind: crash, nodes: "n1 n2 n3", for: 1579523368ns, how: kill}
  - {at: 3825431197ns, kind: disk, nodes: "n2 n3", for: 1008273352ns, disk: {refusal: 1/1}}
expect:
  progress_suffices: true
  activity: off
  marks: [node_gives_up, recount_begun, recount_ended]
disk:
  queue_depth: 4
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
