# The disks take about 135 writes a second, and six times as many are asked for. If the first credit
# were not cut, all writes would end in doubt.
# proof: engine/node/coordinator/admission/credit.c
# - lane_cut(lane, cost * (PARTS
# + lane_cut(lane, 0 * (PARTS
name: overload_outlasts_its_first_burst
duration: 8s
cluster:
  partitions: 64
  nodes: 3
  flow_control: true
  store: {sync: always}
  request_timeout: 400ms
  gossip_interval: 100ms
  keyspace: {dw: 0}
  suspect_after: 400ms
disk: {bandwidth: 20KiB}
clients:
  - {name: first, count: 60, rate: 810, start: 2s, stop: 5s, keys: 5000, mix: {set: 1}}
  - {name: later, count: 60, rate: 810, start: 5s, keys: 5000, key_prefix: l, mix: {set: 1}}
expect:
  availability: measured
  marks: [command_awaits_admission, overload_refused]
  figures:
    - {figure: writes, clients: later, at_least: 270} # two thirds of what the disks take
