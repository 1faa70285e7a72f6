# Does every read see the last acknowledged write, even during a network partition?
#
# R + W > N is not enough: by default a fallback takes a write for a replica that is out of reach,
# and no read asks it. With `sloppy: false`, a side that lacks a quorum refuses the request.
#
# To see it fail, change `w: 2, sloppy: false` to `w: 2`.
name: reading_the_last_write
proves: with R + W > N and no fallbacks, no read is stale
duration: 15s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
clients:
  - {name: app, count: 8, node: any, rate: 40, start: 1s, keys: 10, mix: {get: 1, set: 1}}
faults:
  - {at: 2s, for: 10s, kind: partition, groups: [n1 n2, rest]}
expect:
  stale_reads: checked
