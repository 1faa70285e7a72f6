# Proves that with strict W = R = 2 of 3 the majority side of a partition goes on, the minority side
# refuses honestly (no refused write ever shows), and nothing acknowledged is lost.
name: majority_minority
proves: a majority goes on, a minority refuses and writes nothing
duration: 12s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  anti_entropy_interval: 1s
  request_timeout: 500ms
clients:
  - {name: majority, count: 2, nodes: "pick:1 pick:2", rate: 40, in_flight: 2, start: 2s, keys: 15, mix: {read: 2, put: 3}}
  - {name: minority, count: 1, nodes: "pick:3", rate: 20, in_flight: 2, start: 2s, keys: 15, mix: {read: 2, put: 3}}
faults:
  - {at: 4s, for: 6s, kind: partition, groups: ["pick:1 pick:2 majority", "pick:3 minority"]}
expect:
  figures:
    - {figure: availability_permille, clients: majority, at_least: 900}
    - {figure: availability_in_faults_permille, clients: minority, at_most: 200}
