# n5 stands still until the others count it as dead. Writes that were handed to it are in doubt, and
# their keys are written and deleted again meanwhile.
name: long_pause
proves: the writes that a node makes when it wakes never win over newer ones
duration: 7s
cluster:
  nodes: 5
  request_timeout: 500ms
  gossip_interval: 100ms
  suspect_after: 500ms
  dead_after: 1s
  handoff_interval: 200ms
  anti_entropy_interval: 1s
clients:
  - {name: early, count: 10, stop: 2500ms, rate: 200, keys: 40, mix: {set: 1}}
  - {name: late, count: 4, nodes: n1..n4, start: 3500ms, stop: 4800ms, rate: 200, keys: 40,
     mix: {get: 1, set: 1, remove: 1}}
  - {name: reader, count: 5, start: 5s, rate: 100, keys: 40, mix: {get: 1}}
faults:
  - {at: 1s, for: 4s, kind: pause, nodes: n5}
expect:
  durability: checked
