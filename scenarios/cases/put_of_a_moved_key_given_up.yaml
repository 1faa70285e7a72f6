# A put that an owner refuses because the key has moved is not tried with the new owners.
#
# Made by dunlin-sim shrink from scenarios/topology/members_change_unnoticed.yaml, seed 1. It failed
# by availability: a write of k12 through n1, begun at 2.550000 s, failed although nothing had been
# wrong for 2.550 s: -UNAVAILABLE nothing was written, too few replicas can be reached: the owners
# of the key go by another map
name: put_of_a_moved_key_given_up
duration: 2552ms
converge_within: 60s
cluster:
  nodes: 4
  founders: 4
  keyspace: {sloppy: false, strict: true, n: 1}
  request_timeout: 1s
  gossip_interval: 100ms
  suspect_after: 300ms
  partitions: 8
network: {link: {latency: {low: 5ms}}}
clients:
  - {name: client, count: 2}
operations:
  - {at: 2513ms, client: client2, remove: k0}
  - {at: 2513ms, client: client1, remove: k10}
  - {at: 2550ms, client: client1, remove: k12}
faults:
  - {at: 2470ms, kind: reweigh, nodes: "n1 n2"}
expect: {figures: []}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
seed_offset: 1
