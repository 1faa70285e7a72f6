# A round trip takes longer than the timeout. n2 suspects n3, which has answered lately, and refuses
# at once a write that could only have timed out. A slow link is not calm, so nothing is demanded.
name: early_refusal_on_a_slow_link
duration: 720ms
converge_within: 396s
seed_offset: 868450
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 1, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 8
  vnodes: 4
  placement: balanced
  request_timeout: 300ms
  gossip_interval: 170ms
  suspect_after: 300ms
  dead_after: 1100ms
  reconnect_after: 200ms
  hedge_after: 0
  handoff_interval: 1400ms
  anti_entropy_interval: 3600ms
  read_repair: true
  restart_after_halt: 180ms
  store: {sync: always, sync_interval: 230ms, log_segment: 16KiB, table: 32KiB, cache: 128KiB}
  founders: 3
network: {connection_timeout: 2600ms, link: {latency: {low: 300us}}}
clients:
  - {name: flow, count: 1, key_prefix: "bt:f"}
operations:
  - {at: 670ms, client: flow1, node: n2, set: "bt:f0"}
faults:
  - {at: 300ms, kind: link, from: n2, to: "n1 n2 n3", for: 420ms, link: {latency: {low: 210ms}}}
  - {at: 400ms, kind: stop, nodes: n1, for: 100ms}
  - {at: 500ms, kind: crash, nodes: n1, for: 10ms, how: power}
expect: {activity: off}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
  sync_latency: {low: 1ms}
reaches:
  - {figure: restarts, at_least: 1}
