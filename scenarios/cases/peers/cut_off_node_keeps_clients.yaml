# A node that is cut off takes itself for the healthiest, and keeps its clients.
# proof: engine/node/peers/member_health.c
# - return HEALTH_NO_QUORUM;
# + return HEALTH_SOUND;
# scenario: topology/clients_leave_a_cut_off_node by objectives
name: cut_off_node_keeps_clients
proves: "Sentinel and cluster clients are served again within 10 s of a partition"
duration: 101s
cluster: {partitions: 64, nodes: 3}
clients:
  - name: events
    discovery: sentinel_events
    count: 6
    failover: false
    retries: 0
    rate: 12
    start: 1s
    keys: 1000
    mix: {get: 1, set: 1}
  - name: polling
    discovery: sentinel_random
    count: 6
    failover: false
    retries: 0
    rate: 12
    start: 1s
    keys: 1000
    mix: {get: 1, set: 1}
  - name: first
    discovery: sentinel_first
    count: 6
    failover: false
    retries: 0
    rate: 12
    start: 1s
    keys: 1000
    mix: {get: 1, set: 1}
  - name: slots
    discovery: cluster
    count: 1
    rate: 40
    failover: false
    retries: 0
    start: 1s
    keys: 1000
    mix: {get: 1, set: 1}
faults:
  - {at: 5s, kind: partition, groups: [n1, rest]}
expect:
  objectives:
    - {clients: events, at_least: "90%"}
    - {clients: polling, at_least: "90%"}
    - {clients: first, at_least: "90%"}
    - {clients: slots, at_least: "90%"}
reaches:
  - {figure: writes, at_least: 3362}
  - {figure: reads, at_least: 3313}
  - {figure: hints_stored, at_least: 3254}
