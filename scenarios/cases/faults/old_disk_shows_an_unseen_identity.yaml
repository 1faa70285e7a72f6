# n2 draws the cluster's identity, and is killed before it has told anybody. Its disk is copied and
# wiped, so the members draw another one. When the copy comes back, its identity is the older one,
# although no node has shown it before, and the operator must empty n2.
# proof: harness/faults/injector.c
# - injector_note_identity(injector, node);
# proof: harness/faults/injector_identity.c
# - values[node] = identity_of(injector, node);
# + if ((values[node] = identity_of(injector, node)) != 0) injector_note_identity(injector, node);
name: old_disk_shows_an_unseen_identity
duration: 815509379ns
converge_within: 60s
seed_offset: 906304
cluster:
  nodes: 4
  keyspace: {n: 3, r: 3, w: 1, dw: 1, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 1
  vnodes: 4
  placement: ring
  request_timeout: 200ms
  gossip_interval: 60ms
  suspect_after: 210ms
  dead_after: 310ms
  reconnect_after: 33ms
  hedge_after: 0
  handoff_interval: 2200ms
  anti_entropy_interval: 350ms
  read_repair: true
  restart_after_halt: 390ms
  store: {sync: always, sync_interval: 150ms, log_segment: 64KiB, compression: none}
  log_level: detail
  founders: 3
network: {connection_timeout: 510ms, link: {latency: {low: 525us}}}
disk:
  sync_latency: {low: 31ms}
  unsynced: drawn
  sector: 64
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 2, timeout: 4900ms, key_prefix: "qg:", keys: 20, context: last}
  - {name: b, count: 2, key_prefix: "qg:", keys: 20, context: fresh}
operations:
  - {at: 200ms, client: b1, node: n3, set: "qg:11", size: 400}
faults:
  - {at: 214000001ns, kind: disk_snapshot, nodes: "n1 n2", for: 176470002ns}
  - {at: 376662502ns, kind: disk_wipe, nodes: n2, for: 140000002ns}
  - {at: 796509379ns, kind: disk_rollback, nodes: n2, for: 19ms}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 3}
