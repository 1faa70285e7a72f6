# n1 loses its disk, and n2 finds bit rot while n1 fetches its keys. That session must not count:
# n1 would take over what n2 knew at its start, without the keys that n2 has lost since. It would
# then discard those as deleted, and the removal would spread to n3, whose disk is intact.
#
# The bug: A session counts although the peer lost data during it, so a node adopts knowledge
# without the keys.
# proof: engine/node/replica/loss/trust.c
# - peer->generation = GENERATION_VOID;
# + (void)GENERATION_VOID;
# scenario: itself by replica_monotone lost_writes
name: two_damaged_disks_lose_a_key
seed_offset: 16
duration: 5s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, dw: 0}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 60ms
  anti_entropy_interval: 120ms
  store: {sync: always, memtable: 2KiB, table: 4KiB, block: 256, cache: 1KiB}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {link: {latency: {low: 15ms}}, host_bandwidth: 0}
clients:
  - {name: writer, count: 1, keys: 20, stop: 1s, value_size: 2000, mix: {set: 3, remove: 1}}
  - {name: reader, count: 2, nodes: n2, keys: 20, start: 3200ms, stop: 3600ms, mix: {get: 1}}
faults:
  - {at: 3s, kind: crash, nodes: n3, for: 1500ms}
  - {at: 3s, kind: disk_wipe, nodes: n1, for: 200ms}
  - {at: 3200ms..3400ms, kind: bit_rot, nodes: n2, files: table, bits: 3}
