# Slack, January 2021: the gateways between its networks were saturated.
# From the summary in https://github.com/danluu/post-mortems
#
# Predicted: each write crosses once with 10 kB, so 1 MB a second carries 100 writes. The link is
# saturated for the second half, 3 to 5 s, and p99 of writes exceeds 500 ms.
name: slack_saturated_gateway
proves: a shared link of 1 MB a second saturates at 100 writes of 10 kB
duration: 8s
cluster:
  keyspace: {n: 3, r: 1, w: 3}
  node_settings: [{nodes: n1 n2, datacentre: a}, {nodes: n3, datacentre: b}]
network: {datacentres: [{from: a, to: b, shared: true, link: {latency: 1ms, bandwidth: 1MB}}]}
clients:
  - {count: 2, datacentre: a, rate: 1, ramp_to: 200, keys: 10000, value_size: 10kB, values: random,
     mix: {set: 1}}
expect:
  figures:
    - {figure: network_saturated_milliseconds_max, at_least: 3000, at_most: 5000}
    - {figure: write_microseconds_p99, at_least: 500000}
