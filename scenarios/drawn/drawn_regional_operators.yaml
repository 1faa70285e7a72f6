# Operators' histories in two and three regions, with keyspaces that do not nest. A region is out
# for a while, or is destroyed and given up, at any point of the procedures.
name: drawn_regional_operators
edition: 2
proves: in several regions too, a loss is reported exactly if it has a cause
duration: {between: 9s..20s}
converge_within: 120s
cluster:
  <<:
    one_of:
      - nodes: 7
        founders: {between: 6..7}
        node_settings: [{nodes: n1..n3 n7, datacentre: us}, {nodes: n4..n6, datacentre: eu}]
        keyspaces:
          - {name: locks, prefix: "lock:", linearizable: true, n: {one_of: [{eu: 3}, {us: 2, eu: 1}]}}
          - &regional {name: regional, prefix: "other:", n: {one_of: [{us: 3}, {us: 2}, {eu: 2}, {us: 1, eu: 3}]}}
      - nodes: 8
        founders: {between: 7..8}
        node_settings:
          - {nodes: n1..n3 n8, datacentre: us}
          - {nodes: n4..n6, datacentre: eu}
          - {nodes: n7, datacentre: arbiter}
        keyspaces:
          - {name: locks, prefix: "lock:", linearizable: true, n: {us: 2, eu: 2, arbiter: 1}, home: {one_of: [~, eu]}}
          - *regional
  keyspace:
    n: {one_of: [{us: 3, eu: 3}, {us: 3, eu: 2}]}
    <<: {one_of: [{r: local, w: local}, {r: local, w: each}, {}], weights: [2, 1, 1]}
    sloppy: {one_of: [true, false]}
  partitions: 8
  request_timeout: 300ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: {between: 1s..5s}
  restart_after_halt: 200ms
network: {datacentres: [{from: us, to: eu, link: {latency: {low: 2ms, high: {between: 3ms..15ms}}}}]}
clients:
  - {name: locker, count: 1, node: any, rate: 15, timeout: 900ms, key_prefix: "lock:", keys: 6, mix: {set: 2, get: 2, setnx: 1, remove: 1}}
  - {name: writer, count: 2, node: any, rate: 8, timeout: 900ms, keys: 12, mix: {set: 4, get: 2, remove: 1}}
  - {name: other, count: 1, node: any, rate: 6, timeout: 900ms, key_prefix: "other:", keys: 16, mix: {set: 2, get: 1}}
faults:
  - {at: 1s, kind: procedures, how: {one_of: [kill, power]}}
  - at: {between: 1s..8s}
    <<:
      one_of:
        - {kind: datacentre_outage, datacentre: {one_of: [us, eu]}, how: {one_of: [network, power]}, for: {between: 200ms..4s}}
        - {kind: disk_wipe, nodes: {one_of: [n1..n3, n4..n6]}, for: {between: 200ms..2s}}
        - {kind: force_out, nodes: {one_of: ["datacentre:us", "datacentre:eu"]}}
      weights: [1, 1, 2]
expect: {margins: checked, activity: measured}
