# One replica is restored while another loses its disk. A backup counts as intact, so no report is
# due.
# proof: harness/judge/truth/truth_reports.c
# - accepted_at = now; node_set_remove(&history->truth.reports->blank, node);
# + accepted_at = now;
# unit test: truth_test
name: restored_disk_is_not_blank
duration: 893ms
converge_within: 16m
seed_offset: 364582
spelling: sets
cluster:
  forms_first: false
  nodes: 4
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace: {linearizable: true, n: {east: 2, west: 1}, atomicity: best_effort}
  keyspaces:
    - {name: second, prefix: "lt:1", linearizable: true, n: {east: 2, west: 2}}
  partitions: 4
  vnodes: 16
  request_timeout: 330ms
  gossip_interval: 420ms
  suspect_after: 340ms
  dead_after: 340ms
  handoff_interval: 94ms
  anti_entropy_interval: 13s
  read_repair: false
  restart_after_halt: 1s
  store: {sync: always, sync_interval: 110ms, log_segment: 16KiB, table: 8KiB, block: 512}
  clock_bound: 50ms
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 15ms}}}
  connection_timeout: 4900ms
  link: {latency: {low: 300us}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "lt:"}
operations:
  - {at: 890ms, client: a1, read: "lt:17"}
faults:
  - {at: 800ms, kind: checkpoint, nodes: n3}
  - {at: 875ms, kind: restore, nodes: n3, for: 10ms}
  - {at: 880ms, kind: disk_wipe, nodes: n2, for: 10ms}
expect:
  sample_every: 50ms
  activity: off
  marks: [read_link_lost, earlier_disk_heard_of, restarted]
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
