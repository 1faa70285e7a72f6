# Clients with 80 MiB for the node kept another one waiting, because the simulated host read them in
# the order of arrival, and not in turns as the daemon does.
# proof: sim/client_line.c
# - send_to_the_back(line, next->end);
# + ;
name: large_senders_take_turns
edition: 2
seed_offset: 925146
duration: 4375153837ns
converge_within: 1s
cluster:
  nodes: 3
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
  partitions: 2
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 71ms
  suspect_after: 360ms
  dead_after: 260ms
  reconnect_after: 50ms
  hedge_after: 13ms
  handoff_interval: 0
  anti_entropy_interval: 130ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 1200ms
  store: {sync: interval, sync_interval: 540ms, log_segment: 64KiB, cache: 128KiB}
  work_cost: {entry: 3200ns, kibibyte: 3800ns, socket: 0}
  step_cost: 5us
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 1900ms, link: {latency: {low: 300us}}, host_bandwidth: 0}
disk:
  unsynced: lost
  bandwidth: 16MiB
  sync_latency: {low: 30us}
  write_latency: {low: 1280us}
  read_latency: {low: 100us}
clients:
  - {name: flow, count: 1, key_prefix: "tt:f", keys: 2}
operations:
  - {at: 53184380ns, client: flow1, node: n2, incr: "tt:f1", by: 5}
  - {at: 192246885ns, client: flow1, node: n2, get: "tt:f1"}
  - {at: 303734976ns, client: flow1, node: n1, decr: "tt:f1"}
  - {at: 410100018ns, client: flow1, node: n1, get: "tt:f1"}
  - {at: 669285450ns, client: flow1, node: n2, incr: "tt:f1", by: 33}
  - {at: 802058853ns, client: flow1, node: n2, incr: "tt:f1", by: 43}
  - {at: 3702058853ns, client: flow1, node: n2, incr: "tt:f1", by: 150}
  - {at: 4059871354ns, client: flow1, node: n1, incr: "tt:f1", by: 183}
  - {at: 4117204209ns, client: flow1, node: n2, incr: "tt:f1"}
  - {at: 4325061336ns, client: flow1, node: n2, incr: "tt:f1", by: 219}
faults:
  - {at: 103276881ns, kind: crash, nodes: "n1 n2 n3", for: 1078126ns, how: power}
  - {at: 115776883ns, kind: crash, nodes: "n1 n2 n3", for: 26562501ns, how: power}
  - {at: 242339386ns, kind: crash, nodes: "n1 n2 n3", for: 50000001ns, how: kill}
  - {at: 302067513ns, kind: disk_snapshot, nodes: n1, for: 25468753ns}
  - {at: 319567514ns, kind: disk_snapshot, nodes: n2, for: 6750001ns}
  - {at: 360192517ns, kind: crash, nodes: "n1 n2 n3", for: 150000003ns, how: kill}
  - {at: 460367519ns, kind: crash, nodes: "n1 n2 n3", for: 100000002ns, how: kill}
  - {at: 719377951ns, kind: partition, for: 76875003ns, groups: [n1, n2]}
  - {at: 736565452ns, kind: crash, nodes: "n1 n2 n3", for: 9687501ns, how: power}
  - {at: 4267296711ns, kind: audit}
  - {at: 4317296712ns, kind: stalled_readers, nodes: n2, for: 2921876ns}
expect:
  longest_step: 28ms
  convergence: off
  activity: off
  marks: [peer_restart_voids_sessions, log_tail_rewritten]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
