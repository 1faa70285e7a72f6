# A waiting command changes between the lines of several lanes. If it went to the back each time, it
# would get neither a turn nor -BUSY before its client gives up.
# proof: engine/node/client/session/admission_queue.c
# - is_for_credit ? first_after(
# + false ? first_after(
name: command_changes_its_line
seed_offset: 982114
duration: 11s
cluster:
  partitions: 64
  nodes: 3
  flow_control: true
  work_cost: {entry: 100us}
  store: {sync: always}
  request_timeout: 400ms
  gossip_interval: 100ms
  keyspace: {dw: 0}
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
