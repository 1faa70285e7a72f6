# Proves that a write whose client has given up never replaces what that client wrote next. Small
# logs on disks that stall make writes wait for room, and impatient clients go on through another
# connection to the same node.
name: clients_that_left
proves: a write that waited for room comes after nothing that its client wrote later
duration: 8s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 2s
  store: {memtable: 8KiB, table: 8KiB, log_segment: 16KiB, sync: always}
clients:
  - {name: client, count: 8, start: 1s, think_time: {low: 1ms, high: 8ms}, timeout: 150ms, failover: false, retries: 5, keys: 3000, value_size: 256..2KiB, mix: {set: 1}}
faults:
  - {at: 2s..3s, for: 2s, kind: disk, nodes: random, disk: {write_latency: {low: 1ms, high: 400ms}, sync_latency: {low: 1ms, high: 900ms}}}
