# n1 is as far from the others as the default request_timeout allows. Nothing has been asked of it
# when 128 clients begin at once. In three seconds each has time for seven round trips.
name: burst_over_a_long_link
proves: distance is not taken for overload, so an idle cluster refuses nothing
duration: 8s
cluster:
  nodes: 3
  flow_control: true
  suspect_after: 5s
  node_settings: [{nodes: n1, datacentre: east}, {nodes: n2 n3, datacentre: west}]
network:
  datacentres: [{from: east, to: west, link: {latency: {low: 190ms, high: 195ms}}}]
clients:
  - {name: burst, count: 128, nodes: n1, datacentre: east, start: 5s, keys: 5000,
     think_time: {low: 0}, mix: {set: 3, get: 1}}
expect:
  figures:
    - {figure: availability_permille, at_least: 100%}
    - {figure: operations, at_least: 896}
