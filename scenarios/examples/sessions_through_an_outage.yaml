# Does anybody get logged out when a machine is down for a day?
#
# Two of three replicas are a quorum. The node that returns lacks every live session, but each read
# also asks a second replica. The run takes 10 to 20 seconds.
#
# To see it fail, change `nodes: n3` to `nodes: n2 n3`.
name: sessions_through_an_outage
proves: with one of three nodes down for a day, no session ends early
duration: 25h
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2}
clients:
  - {name: web, application: session, ttl: 30min, count: 3, rate: 0.2, retries: 1,
     key_prefix: "session:", keys: 200}
faults:
  - {at: 30min, for: 24h, kind: crash, nodes: n3, how: power}
expect:
  objectives: [{within: 100ms, at_least: 99.9%}]
  figures: [{figure: sessions_ended_early, at_most: 0}]
