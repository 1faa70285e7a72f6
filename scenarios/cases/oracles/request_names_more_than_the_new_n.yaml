# A keyspace gets n: 1, and a client goes on asking for r: 2. That read is rightly refused.
# proof: harness/judge/oracles/reachable_quorum.c
# - if (named >
# + named = 0; if (named >
name: request_names_more_than_the_new_n
duration: 2170ms
converge_within: 223200ms
seed_offset: 916625
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 1, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 4
  vnodes: 4
  request_timeout: 250ms
  gossip_interval: 190ms
  suspect_after: 340ms
  dead_after: 510ms
  reconnect_after: 67ms
  hedge_after: 0
  handoff_interval: 100ms
  anti_entropy_interval: 720ms
  read_repair: true
  ask_all: true
  restart_after_halt: 270ms
  store: {sync: interval, sync_interval: 93ms, log_segment: 16KiB, memtable: 16KiB, table: 8KiB}
  node_settings:
    - {nodes: n1, clock: {offset: -300ms}}
  founders: 3
network: {connection_timeout: 2300ms, link: {latency: {low: 5700us}}}
disk:
  unsynced: lost
  sector: 4KiB
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 6, key_prefix: "dw:", keys: 20, context: fresh}
  - {name: b, count: 6, key_prefix: "dw:", keys: 20, context: last, request: {r: 2, w: 2}}
operations:
  - {at: 2140ms, client: b1, node: n3, read: "dw:2"}
faults:
  - {at: 10ms, kind: join, nodes: n4}
  - {at: 10ms, kind: leave, nodes: n3}
  - at: 10ms
    kind: keyspaces
    cluster:
      keyspace:
        n: 1
        r: 1
        w: 1
        dw: 0
        pr: 0
        pw: 0
        sloppy: false
        strict: false
        siblings: error
expect: {sample_every: 140ms, activity: off}
