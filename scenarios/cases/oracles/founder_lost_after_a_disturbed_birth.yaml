# A slow link and partitions keep n3 from its first comparison with n2 for a second, and then n2
# goes down. n3 must wait for it before it answers reads, so none is due.
# proof: harness/judge/oracles/empty_node.c
# - !history->truth.uptime->nodes[node].has_settled ||
name: founder_lost_after_a_disturbed_birth
duration: 2521ms
converge_within: 1s
seed_offset: 811369
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false, siblings: winner}
  partitions: 4
  vnodes: 16
  placement: balanced
  request_timeout: 410ms
  gossip_interval: 110ms
  suspect_after: 350ms
  dead_after: 650ms
  reconnect_after: 50ms
  handoff_interval: 60ms
  anti_entropy_interval: 0
  read_repair: false
  restart_after_halt: 480ms
  store: {sync: always, sync_interval: 140ms, log_segment: 64KiB, table: 32KiB}
  forms_first: false
network: {connection_timeout: 2500ms, link: {latency: {low: 1100us}}}
disk:
  unsynced: drawn
  after_sync_error: shows
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "th:"}
operations:
  - {at: 2500ms, client: a1, read: "th:2"}
faults:
  - at: 1ms
    kind: link
    from: n2
    to: n3
    for: 905ms
    one_way: true
    link: {latency: {low: 1ms, high: 840ms}}
  - {at: 800ms, kind: partition, for: 200ms, groups: [n3, "n1 n2"]}
  - {at: 1s, kind: partition, for: 100ms, groups: [n3, "n1 n2"]}
  - {at: 1010ms, kind: crash, nodes: n2, for: 1500ms, how: power}
expect: {convergence: off, activity: off}
reaches:
  - {figure: restarts, at_least: 1}
