# At cluster version 8, a log can lose its end unnoticed. All members lose the map in which n6 left,
# and wait for n6, which has kept that map and stops.
# proof: harness/run/cluster/run_map.c
# - return counts_one;
# + return counts_one && false;
name: all_members_forget_a_removal
duration: 8741636785ns
converge_within: 282s
seed_offset: 965685
cluster:
  forms_first: false
  nodes: 6
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: all, old_program: true}
  keyspace:
    linearizable: false
    n: 3
    r: 2
    w: 2
    dw: 2
    pr: 0
    pw: 2
    sloppy: false
    strict: true
    atomicity: best_effort
  keyspaces:
    - name: second
      prefix: "go:1"
      linearizable: true
      n: {east: 2, west: 2}
      atomicity: best_effort
  partitions: 1
  vnodes: 4
  placement: balanced
  request_timeout: 1s
  gossip_interval: 445ms
  suspect_after: 1450ms
  dead_after: 1300ms
  reconnect_after: 240ms
  hedge_after: 0
  handoff_interval: 1400ms
  anti_entropy_interval: 1700ms
  read_repair: false
  restart_after_halt: 1600ms
  store:
    sync: interval
    sync_interval: 1900ms
    log_segment: 64KiB
    memtable: 1024
    table: 4KiB
    block: 32
    cache: 0
  limits: {row_cache: 0, key: 16384, requests: 1}
network: {connection_timeout: 11s, link: {latency: {low: 1ms, high: 37ms}}}
faults:
  - {at: 1003744174ns, kind: upgrade, nodes: all, for: 260ms}
  - {at: 1013744174ns, kind: leave, nodes: n6}
  - {at: 2063744174ns, kind: leave, nodes: n6}
  - at: 4146486785ns
    kind: link
    from: n2
    to: n4
    for: 80ms
    one_way: true
    link: {latency: {low: 5ms, high: 80ms}}
  - {at: 4561486785ns, kind: log_shortened, nodes: all, for: 135ms}
  - {at: 4871486785ns, kind: log_shortened, nodes: all, for: 190ms}
expect: {activity: off, marks: [self_removed]}
