# AWS Sydney, June 2016: one availability zone lost power.
# From the summary in https://github.com/danluu/post-mortems
#
# Predicted: nothing is lost and 99.9 % are answered. The slowest read takes one to three timeouts
# of its client.
name: sydney_zone_loses_power
proves: a zone without power costs a few timeouts, and no write
duration: 12s
cluster:
  nodes: 6
  node_settings: [{nodes: n1 n2, rack: a}, {nodes: n3 n4, rack: b}, {nodes: n5 n6, rack: c}]
clients:
  - {count: 6, rate: 200, timeout: 300ms, retries: 3, keys: 1000, stored: true,
     mix: {get: 3, set: 1}}
faults: [{at: 3s, for: 6s, kind: crash, how: power, nodes: "rack:a"}]
expect:
  figures:
    - {figure: writes_lost, at_most: 0}
    - {figure: answered_permille, at_least: 99.9%}
    - {figure: read_microseconds_max, at_least: 300000, at_most: 950000}
