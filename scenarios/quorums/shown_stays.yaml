# Proves that a kill takes back nothing that a client was shown. Disks take their time with every
# write, processes are killed all the time, and readers look for what has just been written. A
# replica that showed a value before its own log had it would forget the value when it is killed.
name: shown_stays
proves: what one read has shown the next one shows too, whichever process was killed in between
duration: 8s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
disk: {write_latency: {low: 20ms, high: 80ms}}
clients:
  - {name: writer, count: 8, node: any, think_time: {low: 1ms, high: 20ms}, start: 500ms, keys: 6, context: none, mix: {put: 1}}
  - {name: reader, count: 10, node: any, think_time: {low: 1ms, high: 5ms}, start: 500ms, keys: 6, mix: {read: 3, merge: 1}}
faults:
  - repeat: 25
    of: {at: 1s..7500ms, for: 50ms..100ms, kind: crash, how: kill, nodes: random}
