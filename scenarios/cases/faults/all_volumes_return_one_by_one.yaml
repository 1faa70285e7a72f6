# Both nodes start empty, and take a write as a new cluster. No node could notice if both volumes
# came back, so the second one stays away.
# proof: harness/faults/injector_effects.c
# - injector->scenario->expect.beyond_model == BEYOND_MODEL_PREVENTED
# + false
# proof: harness/judge/claims/claims_watermark.c
# - claims->has_former_disk = true;
# + claims->has_former_disk = false;
name: all_volumes_return_one_by_one
duration: 818ms
converge_within: 120s
seed_offset: 442862
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 2
  keyspace: {linearizable: true}
  partitions: 1
  request_timeout: 15625us
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  anti_entropy_interval: 850ms
  restart_after_halt: 200ms
  store: {sync: interval, memtable: 4, cache: 4, block: 32, log_segment: 16KiB, compression: none}
clients:
  - {name: client, count: 2, in_flight: 1365, timeout: 500ms, keys: 10}
operations:
  - {at: 1ms, client: client2, node: n2, set: k6, size: 18432}
  - {at: 40ms, client: client2, node: n2, set: k6, size: 25600}
  - {at: 364ms, client: client2, node: n2, set: k6, size: 23552}
  - {at: 816ms, client: client1, node: n2, get: k6}
faults:
  - {at: 21ms, kind: disk_wipe, nodes: n1, for: 2ms}
  - {at: 67ms, kind: disk_absent, nodes: "n1 n2", period: 363ms, for: 348ms}
expect: {within_fault_model: true,
         activity: off, marks: [session_repaired, write_waits_for_store]}
network: {link: {latency: {low: 142us}}}
disk:
  queue_depth: 4
  write_latency: {low: 13280ns}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
