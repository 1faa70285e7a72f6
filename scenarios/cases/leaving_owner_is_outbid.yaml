# The owner of a linearizable key leaves, and its sync takes longer than its turn. The next owner
# outbids it, so its write is in doubt, as the guarantees allow.
name: leaving_owner_is_outbid
duration: 8s
seed_offset: 16
cluster:
  nodes: 3
  keyspace: {linearizable: true}
  partitions: 1
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 200ms
  suspect_after: 750ms
  dead_after: 1500ms
  store: {sync: always}
network: {link: {latency: {low: 6625us}}}
disk: {sync_latency: {low: 5ms, high: 140ms}}
clients:
  - {name: a, count: 9, start: 2s, keys: 4, mix: {cas: 1, set: 1}}
faults:
  - {at: 3s, kind: leave, nodes: n1}
expect: {marks: [ballot_outbid, proposal_outbid, update_meets_other_map]}
