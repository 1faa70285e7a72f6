# n2 acknowledges a write under `sync: interval`, restarts with `sync: always`, and loses its power
# before it has synced the log that it found. n1 loses its disk. The faults have taken both copies.
# proof: harness/run/watch/run_claims.c
# - claims_start(state->claims, host);
# + claims_start(state->claims, host); claims_sync_policy(state->claims, host,
# +     run->nodes[host].config.store.sync == STORE_SYNC_ALWAYS);
name: power_fails_as_sync_always_starts
duration: 2s
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 0}
  partitions: 1
  store: {sync: interval, sync_interval: 10s}
disk: {unsynced: lost, sync_latency: {low: 40ms}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1s, client: client1, set: k0}
faults:
  - {at: 1100ms, kind: disk_wipe, nodes: n1, for: 500ms}
  - {at: 1100ms, kind: settings, nodes: n2, for: 10ms, how: kill, cluster: {store: {sync: always}}}
  - {at: 1111ms, kind: crash, how: power, nodes: n2, for: 100ms}
expect: {activity: off}
reaches:
  - {figure: writes_lost, at_least: 1}
