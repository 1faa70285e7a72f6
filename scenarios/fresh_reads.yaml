# Proves that with R + W > N, no stand-ins, and reads that repair before they answer, no read misses
# a write that was acknowledged before it began, and none shows less than an earlier read did;
# through crashes, pauses and partitions. Anti-entropy waits until the workload is over, so that it
# cannot help a read.
name: fresh_reads
proves: with R + W > N strict reads are never stale
duration: 12s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  gossip_interval: 200ms
  anti_entropy_interval: 15s
  request_timeout: 800ms
  store: {sync: always}
clients:
  - {name: client, count: 4, node: any, rate: 80, in_flight: 4, start: 1s, keys: 6, mix: {read: 4, put: 3, delete: 1}}
faults:
  - {at: 2s, for: 8s, kind: random, every: 300ms..1s, lasting: 200ms..1500ms, kinds: [crash, pause, partition, cut, slow]}
expect:
  regular_reads: checked
  read_your_writes: checked
  monotonic_reads: checked
