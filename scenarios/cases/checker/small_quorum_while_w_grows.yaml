# A client asks for w = 1 while its keyspace changes from w = 1 to w = 2. That is less than the next
# terms ask for, so the move need not hand two copies of the write over.
# proof: harness/judge/claims/claims_quorum.c
# - version->has_full_quorum &= next_copies >= min_u32(side.keyspace->w, side.most);
name: small_quorum_while_w_grows
duration: 1361565133ns
converge_within: 330s
seed_offset: 792933
cluster:
  checks_strict: false
  nodes: 5
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3", host: h1}
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true, siblings: winner}
  keyspaces:
    - name: second
      prefix: "ou:1"
      n: 2
      r: 2
      w: 1
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: false
      siblings: winner
  partitions: 1
  vnodes: 16
  request_timeout: 310ms
  gossip_interval: 190ms
  suspect_after: 270ms
  dead_after: 500ms
  handoff_interval: 380ms
  anti_entropy_interval: 2500ms
  read_repair: false
  restart_after_halt: 700ms
  store:
    sync: always
    sync_interval: 220ms
    log_segment: 64KiB
    memtable: 512
    table: 8KiB
    cache: 4096
    block: 4096
    compression: none
network: {connection_timeout: 24s, link: {latency: {low: 1950us}}}
disk:
  sector: 64
  write_latency: {low: 28us}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: a, count: 6, key_prefix: "ou:", keys: 20, context: last}
  - {name: b, count: 6, key_prefix: "ou:", keys: 20, context: last, request: {w: 1}}
operations:
  - {at: 198500us, client: a6, node: n2, put: "ou:2", size: 3200}
  - {at: 1100065133ns, client: b4, node: n5, put: "ou:16", size: 3200}
faults:
  - at: 0
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "ou:1"
          n: 3
          r: 2
          w: 2
          dw: 0
          pr: 0
          pw: 0
          sloppy: false
          strict: false
          siblings: error
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
