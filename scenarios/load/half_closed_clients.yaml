# Each operation has a connection of its own, whose sending side is closed behind the command, as
# `nc -N` does. One clock is ahead, so many writes need a later timestamp than they got at first,
# which only a client that still waits may have. clients_that_left.yaml has the clients that go.
name: half_closed_clients
proves: a client that has closed its sending side is served like any other
duration: 6s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  node_settings:
    - {nodes: n1, clock: {offset: 3s}}
clients:
  - {name: script, count: 4, node: any, half_close: true, rate: 100, start: 2s, keys: 10, mix: {get: 2, set: 3, remove: 1, put: 1}}
expect:
  figures:
    - {figure: availability_permille, at_least: 1000}
