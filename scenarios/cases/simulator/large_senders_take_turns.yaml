# Clients with 80 MiB for the node kept another one waiting, because the simulated host read them in
# the order of arrival, and not in turns as the daemon does.
# proof: sim/client_line.c
# - send_to_the_back(line, next->end);
# + ;
name: large_senders_take_turns
duration: 2s
cluster:
  keyspace: {dw: 0}
  partitions: 2
  request_timeout: 200ms
  work_cost: {entry: 3200ns, kibibyte: 3800ns}
network: {host_bandwidth: 0}
clients: [{nodes: n2, rate: 200, mix: {get: 1}}]
faults: [{at: 1s, kind: stalled_readers, nodes: n2, for: 3ms}]
expect: {figures: [{figure: read_microseconds_max, at_most: 200ms}]}
