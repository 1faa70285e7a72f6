# Two of five hosts take their time from a source that is an hour ahead. They agree with each other,
# and would take live keys for expired.
# proof: engine/node/peers/lone_clock.c
# - members_count(node) / 2 + 1;
# + UINT32_MAX;
name: two_wrong_clocks_serve_a_client
duration: 2s
cluster:
  nodes: 5
  node_settings:
    - {nodes: n4, clock: {offset: 1h}}
    - {nodes: n5, clock: {offset: 1h}}
clients:
  - {name: c, count: 1, keys: 1}
operations:
  - {at: 1s, client: c1, node: n5, set: k0, ttl: 10m}
expect: {activity: off}
