# No other replica can make up for a write that was acknowledged before it was in the log. Most keys
# are written once, so that no later write hides the loss. With dw: 0, no sync does either.
#
# Only real nodes notice this bug, which scripts/mutation/check-daemon-bug plants:
# The daemon reports a write to the log as done, and makes it only with the next one.
# proof: server/daemon/host/host_files.c
# - (host->in_pool < HOST_POOL_THREADS && may_take_long(host, write, now));
# + (host->in_pool < HOST_POOL_THREADS && may_take_long(host, write, now) && write->file.kind !=
# + FILE_LOG);
# proof: server/daemon/host/host_files.c
# - enum disk_status status = store_file_write(file->descriptor, effect->offset, effect->bytes);
# + static struct buffer held; static uint64_t held_at; static int held_for; enum disk_status status
# + = DISK_OK; if (held.size > 0 && held_for == file->descriptor) status =
# + store_file_write(held_for, held_at, buffer_bytes(&held)); if (effect->file.kind == FILE_LOG)
# + buffer_clear(&held); if (effect->file.kind == FILE_LOG && effect->offset > 4096) {
# + buffer_append(&held, effect->bytes); held_at = effect->offset; held_for = file->descriptor; }
# + else { status = store_file_write(file->descriptor, effect->offset, effect->bytes); }
# proof: server/daemon/host/host_files.c
# - if (zeros > 0 || goes_to_pool(host, effect, file, now)) {
# + if ((zeros > 0 && effect->file.kind != FILE_LOG) || goes_to_pool(host, effect, file, now)) {
# scenario: itself by lost_writes durability regular_reads replica_monotone false_absence
#   write_order
name: lone_node_killed
proves: a single node keeps what it has acknowledged across kills and graceful stops
duration: 5s
cluster: {nodes: 1, keyspace: {n: 1, r: 1, w: 1, dw: 0}}
clients:
  - {count: 4, rate: 400, keys: 5000, distribution: fresh, mix: {get: 1, set: 4}}
faults:
  - {at: 1s, for: 100ms, kind: crash, nodes: n1}
  - {at: 2s, for: 100ms, kind: stop, nodes: n1}
  - {at: 3s, for: 100ms, kind: crash, nodes: n1}
  - {at: 4s, for: 100ms, kind: crash, nodes: n1}
expect:
  durability: checked
