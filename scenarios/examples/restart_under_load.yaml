# Can we restart every node, one after the other, without missing our objective?
#
# A node that stops gracefully finishes its requests and tells its peers. One that loses power
# leaves clients and peers waiting for a timeout.
#
# To see it fail, change `period: 4s` to `period: 4s, how: power`.
name: restart_under_load
proves: during a rolling restart, 99.9 % of reads take at most 20 ms, and of writes 50 ms
duration: 24s
cluster:
  nodes: 5
clients:
  - {name: web, count: 5, rate: 200, retries: 1, stored: true, keys: 1000,
     mix: {get: 3, set: 1}}
faults:
  - {at: 3s, for: 2s, kind: rolling_restart, nodes: all, period: 4s}
expect:
  objectives:
    - {clients: web, requests: reads, within: 20ms, at_least: 99.9%}
    - {clients: web, requests: writes, within: 50ms, at_least: 99.9%}
