# Each region keeps its locks to itself, beside a keyspace that both share.
name: regional_locks
edition: 2
proves: a keyspace that lives in one region grants its locks without delay, also through a split
duration: 12s
cluster:
  nodes: 6
  hedge_after: 120ms
  node_settings: [{nodes: n1..n3, datacentre: us}, {nodes: n4..n6, datacentre: eu}]
  keyspace: {n: {us: 3, eu: 3}, r: local, w: local}
  keyspaces:
    - {name: us, prefix: "us:", n: {us: 3}, linearizable: true}
    - {name: eu, prefix: "eu:", n: {eu: 3}, linearizable: true}
network: {datacentres: [{from: us, to: eu, link: {latency: 40ms}}]}
clients:
  - {name: us, datacentre: us, application: lock, ttl: 5s, rate: 20, key_prefix: "us:"}
  - {name: eu, datacentre: eu, application: lock, ttl: 5s, rate: 20, key_prefix: "eu:"}
faults: [{at: 3s, for: 7s, kind: partition, groups: ["datacentre:us", "datacentre:eu"]}]
expect: {objectives: [{within: 20ms, at_least: 99%}]}
