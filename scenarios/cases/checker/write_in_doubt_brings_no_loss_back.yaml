# The only copy of a key is wiped while its node leaves. A later write stays in doubt on that node.
# It hides the lost write there, but does not bring it back, so the key may read as absent.
# proof: harness/judge/ledger/ledger_losses.c
# - return change->destroyed_at == 0;
# + return true;
name: write_in_doubt_brings_no_loss_back
duration: 8s
cluster:
  nodes: 2
  keyspace: {n: 1, r: 1, w: 1, strict: true}
  partitions: 2
  request_timeout: 200ms
  handoff_interval: 20s
clients:
  - {name: a, count: 2}
operations:
  - {at: 1s, client: a1, node: n2, set: k2}
  - {at: 5000ms, client: a2, node: n2, set: k2}
faults:
  - {at: 2s, kind: leave, nodes: n2}
  - {at: 2s, kind: disk_wipe, nodes: n2, for: 50ms, when: {mark: streaming_begun, node: n2, delay: 2ms}}
  - {at: 4990ms, kind: link, from: n2, to: n1, for: 300ms, one_way: true, link: {messages: [{kinds: write, latency: {low: 20s}}]}}
  - {at: 7900ms, kind: audit}
expect:
  activity: off
  marks: [loss_accepted]
  figures: [{figure: writes_lost_excused, at_least: 1}]
