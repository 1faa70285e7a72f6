# A keyspace that names data centres is added to a running cluster. From then on the plain n of the
# default keyspace is spread only within the data centres that its copies fall to.
# proof: harness/judge/oracles/oracle_placement.c
# - as_placed(history, cluster,
# + as_placed(history, &history->scenario->cluster,
# unit test: oracle_placement_test
name: data_centres_named_later
duration: 1s
converge_within: 3m
cluster:
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n2, rack: r2}
  keyspace: {n: 3, dw: 0}
  partitions: 16
  anti_entropy_interval: 400ms
  store: {log_segment: 16KiB}
network: {link: {latency: 100us..500us}}  # also between the data centres
clients:
  - {name: a, count: 2, keys: 40, key_prefix: k, rate: 50}
faults:
  - at: 300ms
    kind: keyspaces
    cluster: {keyspaces: [{name: second, prefix: "other:", n: {east: 2, west: 3}, r: 3, w: 3,
                           dw: 0}]}
