# A store waits longer after each failed write. A request that fails before its next try, although
# the disk works again, is not one that failed while nothing was wrong.
# proof: harness/faults/injector_aftermath.c
# - last_until(injector, now + (delay < most.nanoseconds ? delay : most.nanoseconds) + flush);
name: calm_waits_for_the_next_disk_try
duration: 3300ms
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  request_timeout: 200ms
  gossip_interval: 20ms
  suspect_after: 80ms
  store: {sync: always, log_segment: 16KiB}
clients: [{name: c, count: 1}]
operations:
  - {at: 510ms, client: c1, set: k0}
  - {at: 2700ms, client: c1, set: k1}
faults:
  - {at: 500ms, for: 1600ms, kind: disk, nodes: n1, disk: {write_error: 1/1}}
expect: {activity: off}
reaches:
  - {figure: disk_errors, at_least: 5}
