# A SET that a lost replica may have done is said not to have been done.
#
# Made by dunlin-sim shrink from scenarios/write_handed_twice.yaml, seed 9. It failed by
# phantom_values: write #2 to key 1 is there although its client was told that nothing was written
name: put_handed_twice_called_undone
duration: 1622ms
cluster: {nodes: 5, keyspace: {sloppy: false}}
network:
  link:
    latency: {low: 200us, high: 3ms}
    messages:
      - {kinds: "put put_reply", latency: {low: 200us, high: 60ms}}
clients:
  - {name: alone, count: 2, key_prefix: a}
operations:
  - {at: 1560ms, client: alone2, set: a1}
  - {at: 1565ms, client: alone1, node: n2, set: a1}
faults:
  - {at: 1300ms, kind: cut, from: n4, to: n5}
  - {at: 1600ms, kind: cut, from: n4, to: n3}
  - {at: 1300ms, kind: cut, from: n4, to: n1}
  - {at: 1300ms, kind: cut, from: n4, to: n2}
  - {at: 1400ms, kind: cut, from: n4, to: n2}
  - {at: 1550ms, kind: cut, from: n4, to: n2}
  - {at: 1300ms, kind: cut, from: n4, to: n3}
  - {at: 1400ms, kind: cut, from: n4, to: n5}
  - {at: 1500ms, kind: cut, from: n4, to: n1}
  - {at: 1620ms, kind: cut, from: n5, to: n3}
  - {at: 1100ms, kind: cut, from: n5, to: n4}
  - {at: 1620ms, kind: cut, from: n5, to: n2}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
seed_offset: 3
