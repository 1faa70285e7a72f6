# WAN of Bailis et al., VLDB 2012: LNKD-DISK with a replica in each of three data centres, 75 ms
# from each other. A request comes from any of them. README.md has the figures.
name: wan
proves: partial quorums over data centres are as stale as the PBS model says
duration: 80s
cluster:
  nodes: 7
  node_settings:
    - {nodes: n1 n4, datacentre: a}
    - {nodes: n2 n5, datacentre: b}
    - {nodes: n3 n6, datacentre: c}
    # Clients prefer the nodes of their own data centre. These stand in a fourth, whose node they do
    # not use, so that a write and its read choose their coordinators independently.
    - {nodes: n7, datacentre: anywhere}
    - {nodes: n4 n5 n6 n7, only_coordinates: true}
  keyspace: {n: 7, r: 1, w: 1, sloppy: false} # the three replicas, and the coordinators
  keyspaces:
    - {prefix: "r1w2:", n: 7, r: 1, w: 2, sloppy: false}
    - {prefix: "r2w1:", n: 7, r: 2, w: 1, sloppy: false}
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
      - {kinds: write, latency: {parts: [{weight: 38, kind: pareto, low: 1.05ms, shape_hundredths: 151}, {weight: 62, kind: exponential, mean: 5464481ns}]}}
      - {kinds: write_reply read read_reply, latency: {parts: [{weight: 9122, kind: pareto, low: 235us, shape_hundredths: 1000}, {weight: 878, kind: exponential, mean: 602410ns}]}}
  datacentres:
    - from: a
      to: b
      link:
        messages:
          - {kinds: write, latency: {parts: [{weight: 38, kind: pareto, low: 1.05ms, shape_hundredths: 151}, {weight: 62, kind: exponential, mean: 5464481ns}], plus: 75ms}}
          - {kinds: write_reply read read_reply, latency: {parts: [{weight: 9122, kind: pareto, low: 235us, shape_hundredths: 1000}, {weight: 878, kind: exponential, mean: 602410ns}], plus: 75ms}}
    - from: a
      to: c
      link:
        messages:
          - {kinds: write, latency: {parts: [{weight: 38, kind: pareto, low: 1.05ms, shape_hundredths: 151}, {weight: 62, kind: exponential, mean: 5464481ns}], plus: 75ms}}
          - {kinds: write_reply read read_reply, latency: {parts: [{weight: 9122, kind: pareto, low: 235us, shape_hundredths: 1000}, {weight: 878, kind: exponential, mean: 602410ns}], plus: 75ms}}
    - from: b
      to: c
      link:
        messages:
          - {kinds: write, latency: {parts: [{weight: 38, kind: pareto, low: 1.05ms, shape_hundredths: 151}, {weight: 62, kind: exponential, mean: 5464481ns}], plus: 75ms}}
          - {kinds: write_reply read read_reply, latency: {parts: [{weight: 9122, kind: pareto, low: 235us, shape_hundredths: 1000}, {weight: 878, kind: exponential, mean: 602410ns}], plus: 75ms}}
    - {from: anywhere, to: a, link: {latency: {low: 0}}}
    - {from: anywhere, to: b, link: {latency: {low: 0}}}
    - {from: anywhere, to: c, link: {latency: {low: 0}}}
  host_bandwidth: 0
clients: # named by R and W
  - {name: one_one, count: 40, datacentre: anywhere, nodes: "n4 n5 n6", node: any, rate: 100, gaps: even, start: 2s, keys: 20000, mix: {set: 1}, read_after: {low: 85ms, high: 145ms}}
  - {name: one_two, count: 40, datacentre: anywhere, nodes: "n4 n5 n6", node: any, rate: 100, gaps: even, start: 2s, key_prefix: "r1w2:", keys: 20000, mix: {set: 1}, read_after: {high: 10ms}}
  - {name: two_one, count: 40, datacentre: anywhere, nodes: "n4 n5 n6", node: any, rate: 100, gaps: even, start: 2s, key_prefix: "r2w1:", keys: 20000, mix: {set: 1}, read_after: {low: 23ms, high: 39ms}}
