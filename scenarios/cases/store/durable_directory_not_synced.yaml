# The directory is not synced after a new segment of the log was opened.
# proof: engine/store/log/log_writer.c
# - if (!log->name_synced) effects_sync_directory(effects, tickets_draw(log->tickets,
# - &log->directory_wait));
name: durable_directory_not_synced
duration: 300ms
cluster:
  nodes: 1
  store: {log_allocate: false, sync: always, log_segment: 8KiB}
  keyspace: {dw: 0}
disk: {unsynced: lost}
clients: [{name: client, count: 1}]
operations:
  - {at: 100ms, client: client1, set: k0, size: 9000}
  - {at: 100ms, client: client1, set: k1, size: 9000}
  - {at: 100ms, client: client1, set: k2}
faults:
  - {at: 250ms, kind: crash, nodes: n1, how: power}
