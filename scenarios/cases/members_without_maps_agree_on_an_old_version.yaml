# Damage takes every manifest, and two members remove the third before they have met it. Their new
# map has cluster version 6, at which nobody reports a loss.
# proof: harness/judge/truth/truth_reports.c
# - has_old_version |= reporter->disk_able_since == 0;
# + has_old_version |= false;
name: members_without_maps_agree_on_an_old_version
edition: 2
duration: 800ms
converge_within: 216s
seed_offset: 771679
cluster:
  forms_first: false
  nodes: 3
  keyspace: {n: 2, r: 2, w: 1, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  keyspaces:
    - name: second
      prefix: "pt:1"
      n: 3
      r: 2
      w: 2
      dw: 1
      pr: 0
      pw: 0
      sloppy: false
      strict: false
  partitions: 1
  vnodes: 16
  placement: ring
  request_timeout: 200ms
  gossip_interval: 87ms
  suspect_after: 180ms
  dead_after: 200ms
  reconnect_after: 17ms
  hedge_after: 0
  handoff_interval: 600ms
  anti_entropy_interval: 160ms
  read_repair: true
  scan: cluster
  restart_after_halt: 55ms
  store: {sync: always, sync_interval: 35ms, log_segment: 16KiB, cache: 16KiB, memtable: 512}
  limits: {row_cache: 5}
  scrub_interval: 2400ms
  node_settings:
    - {nodes: n2, clock: {offset: -100ms}}
network: {connection_timeout: 1900ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "pt:"}
operations:
  - {at: 200ms, client: a1, set: "pt:19"}
faults:
  - {at: 200ms, kind: crash, nodes: n2, for: 600ms}
  - {at: 200ms, kind: bit_rot, nodes: "n1 n2 n3", files: manifest}
  - {at: 600ms, kind: leave, nodes: n2}
  - {at: 600ms, kind: crash, nodes: "n1 n3", for: 10ms, how: power}
expect: {progress_suffices: true, activity: off, marks: [self_removed]}
