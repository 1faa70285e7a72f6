# The founder's machine is off, and then starts on a snapshot from when it was alone. The dials that
# were waiting for it arrive 2 s later, as when TCP repeats them. It served alone until then.
# proof: engine/node/peers/peer.c
# - if (must_dial_often(node, peer->member)) { struct duration pause
# + if (false) { struct duration pause
name: old_founder_is_found_after_its_machine_was_off
duration: 25s
cluster:
  nodes: 3
  founders: 1
  keyspaces: [{name: locks, prefix: "lock:", linearizable: true}]
  partitions: 4
clients:
  - {name: a, count: 1, key_prefix: "lock:", keys: 4}
  - {name: b, count: 1, key_prefix: "lock:", keys: 4}
operations:
  - {at: 200ms, client: a1, node: n1, setnx: "lock:0"}
  - {at: 4s, client: a1, node: n2, setnx: "lock:1"}
  - {at: 20020ms, client: b1, node: n1, setnx: "lock:1"}
  - {at: 24s, client: a1, node: n2, get: "lock:1"}
faults:
  - {at: 1s, kind: live_snapshot, nodes: n1}
  - {at: 1500ms, kind: join, nodes: n2}
  - {at: 1600ms, kind: join, nodes: n3}
  - {at: 6s, kind: disk_rollback, nodes: n1, for: 14s}
  - {at: 19900ms, kind: link, from: n2..n3, to: n1, link: {latency: 2s}, for: 105ms}
expect:
  activity: off
  margins: checked
  marks: [second_dial_answered, rollback_noticed]
  figures: [{figure: writes_declined, at_least: 1}]
