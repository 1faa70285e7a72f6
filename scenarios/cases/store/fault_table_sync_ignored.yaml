# A table whose sync failed is named in the manifest.
#
# Made by dunlin-sim shrink from scenarios/disks/failing_syncs.yaml, seed 1. It failed by
# acknowledgements: n1 took #1 of k22 for safe on its disk, but it starts without it
# proof: engine/store/work/table_output.c
# - if (status != DISK_OK) { trouble_note(output->store, output->trouble, wait ==
# - &output->write_wait ? "write" : "sync",
# + if (status != DISK_OK && wait != &output->sync_wait) { trouble_note(output->store,
# + output->trouble, wait == &output->write_wait ? "write" : "sync",
name: fault_table_sync_ignored
duration: 636ms
converge_within: 60s
cluster: {partitions: 64, nodes: 1, store: {sync: always, memtable: 256}, keyspace: {dw: 0}}
clients:
  - {name: client, count: 1, context: last}
operations:
  - {at: 400ms, client: client1, put: k22}
  - {at: 622ms, client: client1, delete: k2}
faults:
  - {at: 300ms, kind: disk, nodes: n1, disk: {sync_error: 1/50}}
  - {at: 630ms, kind: crash, nodes: n1}
disk:
  sync_latency: {low: 1760us}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 10
