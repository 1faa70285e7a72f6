# `linearizable` goes on and off twice under load, with other quorums and replicas each time.
name: changeover
proves: with all nodes up, no request fails while `linearizable` changes
duration: 7s
cluster:
  nodes: 5
  partitions: 4
  request_timeout: 1s
  suspect_after: 400ms
  gossip_interval: 100ms
  anti_entropy_interval: 500ms
  keyspace: {n: 3, r: 2, w: 2, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
network: {link: {latency: 200us..4ms}}
clients:
  - {name: plain, count: 5, node: any, think_time: 1ms..20ms, key_prefix: p, keys: 2, start: 500ms,
     value_size: 16, mix: {get: 3, set: 3, remove: 1}}
  - {name: updates, count: 4, node: any, think_time: 1ms..20ms, key_prefix: u, keys: 2,
     start: 500ms, value_size: 16, mix: {get: 2, remove: 1, incr: 4, setnx: 2, getdel: 1}}
faults:
  - {at: 1s, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}
  - at: 2500ms
    kind: keyspaces
    cluster:
      keyspace: {linearizable: false, n: 5, dw: 3, sloppy: false, strict: true,
                 atomicity: best_effort}
  - {at: 4s, kind: keyspaces, cluster: {keyspace: {linearizable: true, n: 3}}}
  - at: 5500ms
    kind: keyspaces
    cluster:
      keyspace: {linearizable: false, n: 2, r: 1, w: 1, dw: 0, sloppy: true, strict: false}
expect:
  marks: [read_awaits_closing]
  figures:
    - {figure: attempts_succeeded_permille, at_least: 1000}
