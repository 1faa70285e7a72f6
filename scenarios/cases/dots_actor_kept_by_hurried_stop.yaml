# A life that a full disk took no note of closes the store cleanly when its stop has waited long
# enough.
#
# Made by dunlin-sim shrink from scenarios/disks/full_disk_stop.yaml, seed 4. It failed by
# lost_concurrency: write #3 to k58 (acknowledged at 0.018782 s) is gone, and #4, whose writer had
# not seen it, is there alone
name: dots_actor_kept_by_hurried_stop
duration: 363970us
converge_within: 60s
cluster:
  clock_bound: 0
  nodes: 3
  hedge_after: 10ms
  request_timeout: 100ms
  store: {sync: never, log_allocate: false}
clients:
  - {name: writer, count: 1, context: none}
operations:
  - {at: 3600us, client: writer1, put: k76}
  - {at: 600us, client: writer1, put: k76}
  - {at: 3970us, client: writer1, node: n3, put: k58}
  - {at: 353970us, client: writer1, node: n3, put: k58}
faults:
  - {at: 3970us, kind: disk, nodes: n3, for: 300ms, disk: {capacity: 1KiB}}
  - {at: 20970us, kind: crash, nodes: n3, for: 1ms}
  - {at: 203970us, kind: stop, nodes: n3, for: 135ms}
  - {at: 333970us, kind: crash, nodes: "n1 n2 n3", for: 10ms}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 4}
  - {figure: restarts, at_least: 4}
  - {figure: disk_errors, at_least: 4}
