# Made from scenarios/quorums/crowded_key.yaml.
# proof: engine/node/replica/merge_objects.c
# - object_merge(received, local,
# + received->sibling_count + local->sibling_count > 128 || object_merge(received, local,
name: merge_refuses_surplus
duration: 12s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 5, w: 1, sloppy: false}
  gossip_interval: 200ms
  anti_entropy_interval: 1s
clients:
  - {name: left, count: 2, nodes: "n1", rate: 60, start: 3s, keys: 1, context: none, mix: {put: 1}}
  - {name: middle, count: 2, nodes: "n2 n3", rate: 60, start: 3s, keys: 1, context: none, mix: {put: 1}}
  - {name: right, count: 2, nodes: "n4 n5", rate: 60, start: 3s, keys: 1, context: none, mix: {put: 1}}
faults:
  - {at: 1s, for: 9s, kind: partition, groups: ["n1 left", "n2 n3 middle", "n4 n5 right"]}
expect:
  figures:
    - {figure: siblings_at_end_max, at_least: 129}
