# Both founders get the new program before they have ever met. The cluster is still new then, so it
# takes the newest version without a raise, and the oracle of versions must allow that.
# proof: harness/run/watch/run_versions.c
# - version == 0 || has_just_founded
# + has_just_founded
name: founders_upgraded_before_they_meet
duration: 5ms
converge_within: 199200ms
seed_offset: 210733
cluster:
  nodes: 2
  keyspace: {n: 2, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 2
  vnodes: 1
  request_timeout: 220ms
  gossip_interval: 190ms
  suspect_after: 1200ms
  dead_after: 950ms
  reconnect_after: 40ms
  hedge_after: 0
  handoff_interval: 150ms
  anti_entropy_interval: 320ms
  read_repair: true
  restart_after_halt: 320ms
  store: {sync: always, sync_interval: 950ms, log_segment: 16KiB, table: 32KiB, cache: 128KiB}
  limits: {repair_rate: 64KiB}
  node_settings:
    - {nodes: all, old_program: true}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network: {connection_timeout: 14s, link: {latency: {low: 300us}}, host_bandwidth: 0}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
faults:
  - {at: 4ms, kind: upgrade, nodes: "n1 n2", for: 1ms}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
