# LNKD-SSD of Bailis et al., VLDB 2012: every message takes as long as any other. README.md has
# the figures.
name: lnkd_ssd
proves: partial quorums on SSDs are as stale as the PBS model says
duration: 7s
cluster:
  nodes: 4
  node_settings: [{nodes: n4, only_coordinates: true}]
  keyspace: {n: 4, r: 1, w: 1, sloppy: false} # the three replicas, and the coordinator
  keyspaces:
    - {prefix: "r1w2:", n: 4, r: 1, w: 2, sloppy: false}
    - {prefix: "r2w1:", n: 4, r: 2, w: 1, sloppy: false}
  # A read is sent to all replicas and repairs none.
  ask_all: true
  read_repair: false
  hedge_after: 0
  anti_entropy_interval: 0
  request_timeout: 30s
  # Nothing takes time but the messages of requests.
  step_cost: {low: 0}
  store: {sync: never}
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
disk: {read_latency: {low: 0}, write_latency: {low: 0}, sync_latency: {low: 0}}
network:
  link:
    latency: {low: 0}
    messages:
      - {kinds: write write_reply read read_reply, latency: {parts: [{weight: 9122, kind: pareto, low: 235us, shape_hundredths: 1000}, {weight: 878, kind: exponential, mean: 602410ns}]}}
  host_bandwidth: 0
clients: # named by R and W
  - {name: one_one, count: 40, nodes: n4, rate: 2000, gaps: even, start: 2s, keys: 20000, mix: {set: 1}, read_after: {low: 1.5ms, high: 2.5ms}}
  - {name: one_two, count: 40, nodes: n4, rate: 2000, gaps: even, start: 2s, key_prefix: "r1w2:", keys: 20000, mix: {set: 1}, read_after: {low: 1.5ms, high: 2.5ms}}
  - {name: two_one, count: 40, nodes: n4, rate: 2000, gaps: even, start: 2s, key_prefix: "r2w1:", keys: 20000, mix: {set: 1}, read_after: {high: 1ms}}
