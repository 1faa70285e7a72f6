# Two leaving nodes get the map that removes them one sync later than the others, who meanwhile
# refuse their write for its old map. That takes more round trips than there are retries, so the
# write must wait for the map instead of ending in doubt (availability).
# proof: engine/node/coordinator/write_round.c
# - return request->phase != REQUEST_ANSWERED;
# + return false;
name: removed_coordinator_runs_out_of_tries
duration: 1239ms
converge_within: 33m
cluster:
  nodes: 4
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  gossip_interval: 50ms
  suspect_after: 300ms
  request_timeout: 500ms
  store: {log_segment: 64KiB}
network: {link: {latency: {low: 10us, high: 60us}}}
disk: {sync_latency: {low: 5ms}, read_latency: {low: 100us}, write_latency: {low: 50us}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1237ms, client: client1, set: k10}
faults:
  - {at: 100ms, kind: leave, nodes: n1}
  - {at: 100ms, kind: leave, nodes: n4}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
