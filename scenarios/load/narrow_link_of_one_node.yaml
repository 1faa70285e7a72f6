# The links of n3 carry 40 KiB a second, less than the sessions' writes. The other two nodes are
# a quorum. `renew` begins when they have had time to notice: a third of its updates would go to n3
# first. `count` has keys of n3, and asks all nodes while the links are wide again and n3 takes
# its keys back, where `serial_updates` would find two owners at once.
name: narrow_link_of_one_node
proves: updates pass over a replica that stays slow, and it returns when it is quick again
duration: 17s
cluster:
  nodes: 3
  request_timeout: 1s
  gossip_interval: 200ms
  suspect_after: 1s
clients:
  - {name: sessions, count: 4, nodes: n1 n2, node: any, rate: 60, start: 500ms, stop: 9s, key_prefix: s, keys: 200, value_size: 2000, mix: {set: 1}}
  - {name: renew, count: 4, nodes: n1 n2, node: any, rate: 100, start: 7500ms, stop: 9s, key_prefix: s, keys: 200, ttl: 10m, mix: {expire: 1}}
  - {name: count, count: 6, node: any, rate: 200, start: 11s, key_prefix: "{c9}", keys: 2, mix: {incr: 1}}
faults:
  - {at: 1s, for: 8s, kind: link, from: n3, to: n1 n2, link: {bandwidth: 40KiB}}
expect:
  marks: [slow_node_steps_back, update_awaits_handover, slow_node_returns]
  figures:
    - {figure: write_microseconds_p99, clients: renew, at_most: 20000}
    - {figure: availability_permille, clients: renew, at_least: 100%}
    - {figure: write_microseconds_p99, clients: sessions, at_most: 20000}
    - {figure: availability_permille, clients: count, at_least: 100%}
