# The only linearizable key is used seldom, and the disk of its owner stops syncing.
name: lock_on_a_hung_disk
proves: a node passes updates on when its own disk does not answer
duration: 70s
converge_within: 600s
cluster:
  nodes: 3
  keyspaces: [{name: cas, prefix: k, linearizable: true}]
clients:
  - {name: web, count: 4, nodes: "n1 n2", rate: 10, key_prefix: web, keys: 1000,
     mix: {get: 4, set: 1}}
  - {name: early, count: 8, stop: 20s, nodes: "n1 n2", rate: 2, keys: 1, value_size: 16,
     mix: {get: 1, setnx: 1}}
  - {name: lock, count: 8, start: 20s, nodes: "n1 n2", rate: 2, keys: 1, value_size: 16,
     mix: {get: 1, setnx: 1}}
faults:
  - {at: 5s, kind: disk, nodes: n3, disk: {sync_latency: 70s}}
expect:
  objectives:
    - {clients: lock, requests: writes, within: 2s, at_least: 95%}
    - {clients: web, requests: writes, within: 2s, at_least: 99%}
