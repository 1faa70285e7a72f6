# The disks take about 270 writes a second, and for six seconds three times as many are asked for.
# Begun all at once, they would take longer than request_timeout, and leave hints besides.
# At least 80 % of 270 a second must be done, and what is admitted must finish.
name: overload
proves: an overloaded cluster refuses what it cannot do, keeps its throughput, and recovers at once
duration: 11s
cluster:
  nodes: 3
  flow_control: true
  work_cost: {entry: 100us}
  store: {sync: always}
  request_timeout: 400ms
  gossip_interval: 100ms
  suspect_after: 400ms
disk: {bandwidth: 40KiB}
clients:
  - {name: flood, count: 120, rate: 810, start: 2s, stop: 8s, keys: 5000, mix: {set: 1}}
  - {name: after, count: 8, rate: 60, start: 8600ms, keys: 5000, mix: {set: 1}}
expect:
  availability: measured
  marks: [command_awaits_admission, overload_refused]
  figures:
    - {figure: writes, clients: flood, at_least: 1300}
    - {figure: writes_in_doubt, at_most: 0}
    - {figure: suspicions, at_most: 0}
    - {figure: availability_permille, clients: after, at_least: 100%}
