# Both members start without their volumes, and choose a lower ballot than they had reached. When a
# volume returns, its older value wins.
# proof: harness/judge/claims/claims_watermark.c
# - timestamp_later(claims->most_promised, claims->most_minted);
# + claims->most_promised;
# unit test: claims_test
name: volume_outranks_the_ballots_of_emptied_members
duration: 511ms
converge_within: 8m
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
  store: {sync: interval, memtable: 1, cache: 1, block: 32, log_segment: 16KiB, compression: none}
network: {link: {latency: {low: 142us}}}
disk:
  queue_depth: 4
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
  write_latency: {low: 7200ns}
clients:
  - {name: client, count: 1}
operations:
  - {at: 10ms, client: client1, node: n2, set: k6}
  - {at: 20ms, client: client1, set: k6}
  - {at: 485ms, client: client1, set: k6}
faults:
  - {at: 6ms, kind: disk_wipe, nodes: n1, for: 1ms}
  - {at: 35ms, kind: disk_absent, nodes: "n1 n2", for: 460ms}
  - {at: 495ms, kind: disk_wipe, nodes: n2, for: 10ms}
expect: {within_fault_model: true, activity: off}
