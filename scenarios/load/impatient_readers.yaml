# Proves that a node gives back the memory that it holds for a client that leaves. Large values come
# slowly, and many clients are gone before their value has arrived. In the end no node may hold
# memory for them.
name: impatient_readers
proves: a node gives back the memory that it kept for a client that left
duration: 8s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2}
network:
  link: {bandwidth: 8MiB}
clients:
  - {name: writer, count: 2, keys: 20, rate: 15, start: 1s, value_size: 40KiB..200KiB, mix: {set: 1}}
  - {name: reader, count: 8, keys: 20, rate: 40, start: 1500ms, timeout: 30ms, mix: {get: 1, read: 1}}
