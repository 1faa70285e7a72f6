# overloaded_replica.yaml with synced writes, which the slow replica answers in batches.
name: overloaded_replica_syncs
proves: a slow replica is left out where possible, and what needs it is finished or refused
duration: 8s
cluster:
  nodes: 3
  flow_control: true
  keyspaces: [{prefix: all, w: 3, sloppy: false}]
  node_settings: [{nodes: n3, work_cost: {entry: 5ms}}]
  request_timeout: 400ms
  gossip_interval: 100ms
  suspect_after: 400ms
clients:
  - {name: most, count: 16, nodes: n1, rate: 60, start: 2s, keys: 5000, mix: {set: 1}}
  - {name: every, count: 112, nodes: n1, rate: 180, start: 2s, key_prefix: all, keys: 5000, mix: {set: 1}}
expect:
  availability: measured
  marks: [slow_replica_spared, jammed_replica_needed]
  figures:
    - {figure: availability_permille, clients: most, at_least: 100%}
    - {figure: writes, clients: every, at_least: 480}
    - {figure: writes_in_doubt, at_most: 0}
    - {figure: suspicions, at_most: 0}
