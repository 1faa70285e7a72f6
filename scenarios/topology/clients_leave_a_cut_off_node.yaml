# n1 is cut off from its peers, but clients still reach it. None of them changes its node by itself.
name: clients_leave_a_cut_off_node
proves: Sentinel and cluster clients are served again within 10 s of a partition
duration: 101s
cluster: {partitions: 64, nodes: 3}
clients:
  - &client {name: events, discovery: sentinel_events, count: 6, failover: false, retries: 0,
             rate: 12, start: 1s, keys: 1000, mix: {get: 1, set: 1}}
  - {<<: *client, name: polling, discovery: sentinel_random}
  - {<<: *client, name: first, discovery: sentinel_first}
  - {<<: *client, name: slots, discovery: cluster, count: 1, rate: 40}
faults:
  - {at: 5s, kind: partition, groups: [n1, rest]}
expect:
  objectives:
    - {clients: events, at_least: 90%}
    - {clients: polling, at_least: 90%}
    - {clients: first, at_least: 90%}
    - {clients: slots, at_least: 90%}
