# Both replicas start empty, and take themselves for new. The last copy of a write is a hint on n1,
# which does not answer. They have never heard n1, so the backup must mark the partition as at risk.
# proof: engine/cluster/backup_risk.c
# - !knows_of_loss && evidence->contents->members[holder->member].standing == STANDING_JOINING
# + !knows_of_loss
name: backup_lacks_an_early_write
duration: 50ms
converge_within: 4m
seed_offset: 718008
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 4
  vnodes: 4
  placement: ring
  request_timeout: 230ms
  gossip_interval: 210ms
  suspect_after: 330ms
  dead_after: 390ms
  hedge_after: 2100us
  handoff_interval: 250ms
  anti_entropy_interval: 1s
  read_repair: false
  ask_all: true
  restart_after_halt: 480ms
  store: {sync: always, sync_interval: 100ms, log_segment: 64KiB}
  node_settings: []
network: {connection_timeout: 4800ms, link: {latency: {low: 300us}}}
disk:
  unsynced: drawn
  sector: 64
  sync_latency: {low: 3ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 1, key_prefix: "ib:"}
operations:
  - {at: 10ms, client: a1, set: "ib:2"}
faults:
  - {at: 20ms, kind: bad_sector, nodes: "n1 n3"}
  - {at: 30ms, kind: crash, nodes: "n1 n3", for: 10ms, how: power}
  - {at: 30ms, kind: disk_wipe, nodes: "n2 n3", for: 10ms}
  - {at: 40ms, kind: backup, nodes: n3}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
  - {figure: backups_at_risk, at_least: 1}
