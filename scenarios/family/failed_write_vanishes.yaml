# Cassandra: a write that failed had reached one of three replicas. A read that asked this one
# showed it, and the next read, which asked the two others, did not. This is what its page on read
# repair warns of. https://cassandra.apache.org/doc/latest/operating/read_repair.html
# Dunlin: a strict read brings what it shows to W replicas before it answers.
name: failed_write_vanishes
proves: a failed write that one strict read shows is there for the next one
duration: 8s
cluster:
  nodes: 3
  keyspace: {sloppy: false, strict: true}
  request_timeout: 400ms
  handoff_interval: 0
  anti_entropy_interval: 20s
  read_repair: false
network:
  connection_timeout: 700ms
clients:
  - {name: writer, nodes: n1, failover: false, rate: 40, start: 2s, stop: 2600ms, keys: 8, timeout: 2s, context: last, mix: {put: 1}}
  - {name: reader, count: 3, node: any, rate: 200, start: 1s, keys: 8, mix: {read: 1}}
faults:
  - {at: 2s, when: {mark: write_minted}, for: 1200ms, kind: partition, groups: ["n1 writer", "n2 n3 reader"]}
expect:
  monotonic_reads: checked
  figures:
    - {figure: writes_in_doubt, at_least: 1}
