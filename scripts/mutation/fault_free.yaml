# scripts/mutation/measure-explore sets a mutant aside if it fails here: no search is needed to find
# it. Release 0.3 must be able to read this file.
name: fault_free
duration: 4s
cluster:
  nodes: {between: 3..5}
  partitions: 16
  keyspace:
    n: 3
    r: 2
    w: 2
    sloppy: {one_of: [true, false]}
    strict: {one_of: [true, false]}
  store: {sync: {one_of: [always, interval]}}
  gossip_interval: 100ms
  anti_entropy_interval: 500ms
clients:
  - {count: 2, node: any, rate: 20, start: 500ms, keys: 8, key_prefix: plain,
     mix: {get: 3, set: 3, remove: 1}}
  - {count: 2, node: any, rate: 20, start: 500ms, keys: 8, key_prefix: causal,
     mix: {read: 3, put: 3, delete: 1}}
  - {count: 2, node: any, rate: 10, start: 500ms, keys: 4, key_prefix: counted,
     mix: {get: 2, incr: 3}}
  - {count: 2, node: any, rate: 10, start: 500ms, keys: 4, key_prefix: locked,
     mix: {get: 1, setnx: 2, expire: 1, getdel: 1}}
