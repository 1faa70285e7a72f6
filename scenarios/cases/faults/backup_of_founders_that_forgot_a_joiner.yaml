# All founders start empty while the node that joined them is down with the last copy of a write.
# No member that answers knows of that node, so the backup is neither without it nor marked.
# backup.md names this limit. The cluster itself must still have the write in the end.
# The nodes run release 0.9, which founds a cluster on empty disks.
# proof: harness/faults/backup_copy.c
# - has_forgotten_members(judging, history, span)
# + false
name: backup_of_founders_that_forgot_a_joiner
duration: 930ms
converge_within: 120s
cluster:
  nodes: 3
  founders: 2
  keyspace: {n: 3, r: 1, w: 2, sloppy: true, dw: 0}
  partitions: 4
  node_settings: [{nodes: all, old_program: true}]
  request_timeout: 100ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 200ms
  reconnect_after: 50ms
  handoff_interval: 273ms
  anti_entropy_interval: 1548ms
  read_repair: false
  store: {sync: always}
clients:
  - {name: client, count: 1}
operations:
  - {at: 100ms, client: client1, set: k0}
faults:
  - {at: 10ms, kind: join, nodes: n3}
  - {at: 820ms, kind: crash, nodes: n3, for: 110ms}
  - {at: 830ms, kind: disk_wipe, nodes: n1, for: 10ms}
  - {at: 830ms, kind: disk_wipe, nodes: n2, for: 10ms}
  - {at: 880ms, kind: backup, nodes: n1}
expect: {activity: off}
disk:
  read_latency: {low: 100us}
  sync_latency: {low: 20ms}
  unsynced: lost
  write_latency: {low: 50us}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: backups, at_least: 1}
seed_offset: 1
