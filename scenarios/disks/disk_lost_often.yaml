# Proves that a key takes writes and finds its replicas together however often a disk is lost. Each
# empty disk brings a new actor, and the key is written all the time, so that nobody can forget the
# old ones. They would fill its version vector: then no replica could take in what another has.
name: disk_lost_often
proves: a key does not fill up with the actors of lost disks
duration: 150s
converge_within: 60s
cluster:
  nodes: 3
  # A short log, because the run recovers a copy of each disk at every loss.
  store: {log_segment: 64KiB, memtable: 64KiB}
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 200ms
  anti_entropy_interval: 1s
  handoff_interval: 1s
clients:
  - {name: writer, count: 2, node: any, rate: 100, keys: 1, retries: 2, mix: {set: 1}}
  - {name: merger, count: 1, node: any, rate: 20, keys: 1, key_prefix: "m:", retries: 2, mix: {merge: 1}}
faults:
  - {at: 1s, for: 148s, kind: random, kinds: [disk_wipe], every: 400ms, lasting: 20ms}
expect:
  figures:
    - {figure: writes_refused, at_most: 0}
