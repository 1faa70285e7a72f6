# Commands with several keys could fill a lane to twice its limit. When a whole line did
# so at once, the slow replica had more than it could do in a timeout.
# proof: engine/node/coordinator/admission/admission_gate.c
# - lane->limit + lane->limit / 4 + LANE_UNIT
# + 2 * lane->limit
name: line_overdraws_at_once
seed_offset: 8378
duration: 4s
cluster:
  nodes: 3
  flow_control: true
  keyspaces: [{prefix: all, w: 3, sloppy: false}]
  node_settings: [{nodes: n3, work_cost: {entry: 5ms}}]
  request_timeout: 400ms
  gossip_interval: 100ms
  suspect_after: 400ms
clients:
  - {name: most, count: 16, nodes: n1, rate: 60, start: 2s, keys: 5000, mix: {set: 1}}
  - {name: every, count: 112, nodes: n1, rate: 180, start: 2s, key_prefix: all, keys: 5000,
     mix: {set: 1}, keys_per_set: 5}
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 0}]
