# The map that gives n3 up is lost on all disks before anybody was told of it. It binds nobody then,
# so the next change may keep n3 as a member.
name: all_disks_lose_a_removal
duration: 147ms
converge_within: 203400ms
seed_offset: 696202
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 2
  vnodes: 4
  request_timeout: 230ms
  gossip_interval: 120ms
  suspect_after: 280ms
  dead_after: 1600ms
  reconnect_after: 270ms
  hedge_after: 60ms
  handoff_interval: 390ms
  anti_entropy_interval: 340ms
  read_repair: false
  restart_after_halt: 1100ms
  store: {sync: interval, sync_interval: 1s, log_segment: 64KiB, cache: 16KiB}
network: {connection_timeout: 1500ms, link: {latency: {low: 300us}}}
disk:
  sync_latency: {low: 2600us}
  unsynced: lost
  write_latency: {low: 1ms}
  read_latency: {low: 100us}
clients:
  - {name: b, count: 1, key_prefix: "yt:"}
operations:
  - {at: 30ms, client: b1, put: "yt:11"}
faults:
  - at: 100ms
    kind: keyspaces
    cluster:
      keyspace:
        n: 2
        r: 1
        w: 2
        dw: 0
        pr: 0
        pw: 0
        sloppy: false
        strict: true
        siblings: error
  - {at: 96ms, kind: lose, nodes: n3}
  - {at: 100ms, kind: bad_sector, nodes: "n1 n2"}
  - {at: 102ms, kind: partition, for: 10ms, groups: ["n1 n3", n2]}
  - {at: 146ms, kind: crash, nodes: "n1 n2 n3", for: 1ms, how: power}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
