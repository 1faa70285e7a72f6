# A sync is taken to cover a write that was not yet complete when it began.
#
# Made by dunlin-sim shrink from scenarios/disks/interval_sync.yaml, seed 2. It failed by
# lost_writes: n1 gives up what 000002.log holds at offset 902, although no fault has harmed it
# proof: engine/store/log/log_writer.c
# - log->sync_target = log->written;
# + log->sync_target = log->sent;
name: durable_target_is_sent
duration: 1567900us
converge_within: 60s
cluster: {partitions: 64,
          nodes: 2, keyspace: {n: 1, dw: 0}, store: {sync: interval, sync_interval: 100ms}}
disk: {write_latency: {kind: uniform, low: 1ms, high: 40ms}, unsynced: lost}
clients:
  - {name: client, count: 2, in_flight: 682, context: last}
operations:
  - {at: 1400ms, client: client2, read: k0}
  - {at: 1400ms, client: client2, node: n1, put: k3}
  - {at: 1514300us, client: client1, put: k1}
faults:
  - {at: 1545ms, kind: crash, nodes: "n1 n2"}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 2}
expect: {marks: [restarted, log_tail_rewritten]}
seed_offset: 7
