# All disks refuse everything right after a write with w = 1, so nobody can sync it. The power fails
# seconds later, and may still take that write.
# proof: harness/faults/injector_aftermath.c
# - history_note_refusals(injector->history, node, true,
# + history_note_refusals(injector->history, node, false,
name: power_loss_after_refused_syncs
seed_offset: 502108
duration: 5111ms
converge_within: 402s
cluster:
  checks_strict: false
  nodes: 4
  keyspace: {n: 4, r: 3, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  keyspaces:
    - name: second
      prefix: "el:1"
      n: 3
      r: 1
      w: 2
      dw: 0
      pr: 0
      pw: 0
      sloppy: true
      strict: true
      siblings: winner
  partitions: 4
  vnodes: 4
  request_timeout: 380ms
  gossip_interval: 160ms
  suspect_after: 2600ms
  dead_after: 310ms
  handoff_interval: 3700ms
  anti_entropy_interval: 2s
  read_repair: false
  restart_after_halt: 180ms
  store: {sync: interval, sync_interval: 300ms, log_segment: 64KiB}
network: {connection_timeout: 3100ms, link: {latency: {low: 930us}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "el:", context: last}
operations:
  - {at: 17ms, client: a1, put: "el:9"}
faults:
  - {at: 20ms, kind: disk, nodes: "n1 n2 n3 n4", for: 5080ms, disk: {refusal: 1/1}}
  - {at: 5100ms, kind: disk_swap, nodes: "n1 n2", for: 100ms}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
