# Members and keyspaces change while a data centre, or a part of it, is cut off with its clients.
# Some changes of keyspaces are refused, because too few members are left in a data centre.
name: centres_change_apart
proves: changes that are made while a data centre is away break no promise
duration: 6s
cluster:
  nodes: {between: 6..7}
  founders: {between: 6..nodes}
  keyspace:
    n: {one_of: [{east: 1, west: 1}, {east: 1, west: 3}, {east: 2, west: 2}, {east: 2, west: 3}, {east: 2}]}
    <<: {one_of: [{r: local, w: local}, {r: local, w: each}, {r: each, w: local}, {r: each, w: each}, {r: 1, w: all}]}
    dw: {one_of: [~, 0]}
    sloppy: {one_of: [~, false], weights: [1, 2]}
    strict: {one_of: [true, false]}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: {one_of: ["n1..n3", "n1 n2"]}, datacentre: east}
  partitions: {one_of: [1, 4]}
  request_timeout: {between: 150ms..250ms}
  gossip_interval: {between: 50ms..100ms}
  suspect_after: {between: 200ms..300ms}
  dead_after: {between: 200ms..300ms}
  handoff_interval: {between: 100ms..1s}
  anti_entropy_interval: {one_of: [500ms, 30s]}
  read_repair: false
  store: {sync: always}
network: {datacentres: [{from: east, to: west, link: {latency: {low: 2ms, high: 15ms}}}]}
clients:
  - {name: loyal, count: 2, nodes: n1, failover: false, rate: 40, start: 200ms, keys: {one_of: [10, 200]}, mix: {set: 2, put: 1, get: 2, remove: 1}}
  - {name: roaming, count: 2, node: any, rate: 40, start: 200ms, keys: {one_of: [10, 200]}, mix: {set: 2, put: 1, get: 2, remove: 1}}
faults:
  - repeat: 1..4
    of:
      at: {between: 1s..3s}
      <<:
        one_of:
          - {kind: reweigh, nodes: random}
          - {kind: join, nodes: random}
          - {kind: leave, nodes: {one_of: [n1, n2, random]}}
          - kind: keyspaces
            cluster:
              keyspace:
                n: {one_of: [{east: 1, west: 1}, {east: 1, west: 3}, {east: 2, west: 2}, {west: 3}, {west: 2}]}
                <<: {one_of: [{r: local, w: local}, {r: local, w: each}, {r: each, w: local}, {r: each, w: each}]}
        weights: [2, 1, 4, 4]
  - repeat: 1..3
    of:
      at: {between: 500ms..3500ms}
      for: {between: 300ms..3s}
      <<:
        one_of:
          - {kind: partition, groups: [{one_of: [n1 loyal, n1 n2 loyal, "datacentre:east loyal"]}, rest]}
          - {kind: crash, nodes: {one_of: [n1, random]}, how: power}
        weights: [3, 1]
expect: {activity: measured, availability: measured}
