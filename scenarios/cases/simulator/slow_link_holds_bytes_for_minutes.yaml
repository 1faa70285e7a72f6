# Megabytes enter a link of 16 KiB a second, and keep their times of arrival when the fault ends.
# The time for convergence begins when they have arrived.
# proof: harness/run/run_converge.c
# - return world_last_arrival(run->world);
# + return run->workload_end;
name: slow_link_holds_bytes_for_minutes
duration: 1s
converge_within: 20s
cluster: {partitions: 4, request_timeout: 10min, suspect_after: 10min, dead_after: 20min}
network: {connection_timeout: 10min}
clients: [{name: writer, count: 1}]
operations: [{at: 500ms, client: writer1, node: n1, set: k0, size: 1000000}]
faults: [{at: 400ms, for: 500ms, kind: link, from: n1 n2, to: n3, link: {bandwidth: 16KiB}}]
expect: {activity: off}
