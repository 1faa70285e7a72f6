# Links are cut while owners carry out writes that were handed to them. The asked node hands a SET
# or DEL to another owner then, and the first one goes on with it: one write gets two dots. Others
# read and write the same few keys meanwhile, with contexts and without, by clocks that differ.
# Handing over is slow, so that they see the first copy and replace it before the second is minted.
name: write_handed_twice
proves: a write that two owners carry out counts once, and does not undo what came after it
duration: 5500ms
cluster:
  partitions: 64
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
network:
  link:
    latency: {low: 200us, high: 3ms}
    messages: [{kinds: put put_reply, latency: {low: 200us, high: 60ms}}]
clients:
  - {name: plain, count: 6, nodes: n4 n5, node: any, rate: 200, keys: 8, mix: {set: 3, remove: 1}}
  - {name: causal, count: 8, node: any, rate: 300, keys: 8, mix: {read: 1, put: 2, delete: 2}}
  - {name: alone, count: 2, node: any, think_time: {low: 0us}, keys: 4, key_prefix: a, mix: {set: 2, get: 1}}
faults:
  - {at: 500ms, kind: clock_step, nodes: random, by: 5ms..30ms}
  - {repeat: 120, of: {at: 1s..5s, kind: cut, from: n4, to: random}}
  - {repeat: 120, of: {at: 1s..5s, kind: cut, from: n5, to: random}}
