# A forwarded increment takes three round trips. If a few of them could narrow the owner's window to
# four, an idle node would answer -BUSY.
# proof: engine/node/coordinator/admission/admission.c
# - LIMIT_MIN, .limit_first = first_limit(node) * 2
# + 4, .limit_first = first_limit(node) * 2
# proof: engine/node/coordinator/admission/admission.c
# - take_off_distance(node, tickets, &tickets->members[at]);
# +
name: few_late_updates_jam_their_owner
duration: 1175700us
seed_offset: 1898
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: true, dw: 0}
  request_timeout: 413ms
  hedge_after: 0
  gossip_interval: 100ms
  suspect_after: 543ms
  read_repair: true
  store: {log_segment: 256KiB}
  partitions: 1
network: {link: {latency: {low: 29ms}}}
clients:
  - {name: sessions, count: 1, in_flight: 1024, key_prefix: s}
  - {name: count, count: 7, in_flight: 512, key_prefix: c, keys: 5}
operations:
  - {at: 7ms, client: count2, node: n2, incr: c1, by: 831}
  - {at: 7ms, client: count2, node: n2, incr: c4, by: 978}
  - {at: 10ms, client: count4, node: n2, incr: c1, by: 846}
  - {at: 50ms, client: sessions1, node: n2, set: s35, size: 1000}
  - {at: 50200us, client: count5, node: n2, incr: c1, by: 848}
  - {at: 1080800us, client: count1, node: n2, incr: c1, by: 981}
  - {at: 1092900us, client: count1, node: n2, incr: c1, by: 1252}
  - {at: 1093900us, client: count6, node: n2, incr: c1, by: 1254}
  - {at: 1094100us, client: count6, node: n2, incr: c1, by: 1257}
  - {at: 1095100us, client: count6, node: n2, incr: c1, by: 31}
  - {at: 1095300us, client: count1, node: n2, incr: c1, by: 1259}
  - {at: 1165700us, client: count5, node: n2, incr: c1, by: 1321}
  - {at: 1165900us, client: count6, node: n2, incr: c1, by: 1322}
  - {at: 1166400us, client: count5, node: n2, incr: c1, by: 1323}
  - {at: 1167ms, client: count4, node: n2, incr: c1, by: 1324}
  - {at: 1167300us, client: count3, node: n2, incr: c1, by: 1319}
  - {at: 1172600us, client: count4, node: n2, incr: c1, by: 979}
  - {at: 1173100us, client: count3, node: n2, incr: c1, by: 990}
expect: {activity: off, marks: [update_merges_read, update_acknowledged]}
disk: {read_latency: {low: 128us}}
reaches:
  - {figure: writes, at_least: 1}
