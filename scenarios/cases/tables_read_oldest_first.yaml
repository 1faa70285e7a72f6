# Made by dunlin-sim shrink from scenarios/healthy_cluster.yaml, seed 1. It failed by a check of
# the engine: check failed: number == 0 ? before->run >= file->run : !table_file_reaches(before,
# table_file_smallest(file)) (engine/store/live/version.c:155)
name: tables_read_oldest_first
duration: 1940632573ns
converge_within: 30s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2}
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: causal, count: 2, key_prefix: "causal:", keys: 20}
  - {name: plain, count: 2, key_prefix: "plain:", keys: 20}
operations:
  - {at: 138298157ns, client: causal1, node: n1, put: "causal:6", size: 137216}
  - {at: 154697318ns, client: plain2, node: n1, set: "plain:16", size: 102400}
  - {at: 313914038ns, client: plain1, node: n3, remove: "plain:0"}
  - {at: 331137260ns, client: plain1, node: n3, set: "plain:8", size: 102400}
  - {at: 404938615ns, client: causal1, node: n1, put: "causal:7", size: 81920}
  - {at: 419747275ns, client: causal2, node: n2, read: "causal:8"}
  - {at: 476647735ns, client: causal1, node: n1, read: "causal:7"}
  - {at: 600217489ns, client: causal2, node: n2, put: "causal:19", size: 465920}
  - {at: 605500882ns, client: causal2, node: n2, put: "causal:13", size: 182272}
  - {at: 665477811ns, client: causal1, node: n1, put: "causal:13", size: 354304}
  - {at: 678826769ns, client: plain2, node: n1, set: "plain:0", size: 102400}
  - {at: 697047213ns, client: causal2, node: n2, read: "causal:19"}
  - {at: 736535373ns, client: plain1, node: n3, get: "plain:16"}
  - {at: 800642033ns, client: causal1, node: n1, put: "causal:13", size: 90112}
  - {at: 823900834ns, client: causal1, node: n1, put: "causal:19", size: 145408}
  - {at: 873284461ns, client: plain2, node: n1, set: "plain:8", size: 102400}
  - {at: 884034079ns, client: causal1, node: n1, put: "causal:17", size: 284672}
  - {at: 906513834ns, client: plain1, node: n3, get: "plain:0"}
  - {at: 935765087ns, client: causal2, node: n2, read: "causal:17"}
  - {at: 984858692ns, client: plain1, node: n3, set: "plain:8", size: 102400}
  - {at: 1016704906ns, client: causal1, node: n1, read: "causal:13"}
  - {at: 1060563386ns, client: plain2, node: n1, get: "plain:16"}
  - {at: 1062370676ns, client: causal1, node: n1, put: "causal:1", size: 196608}
  - {at: 1134503067ns, client: causal2, node: n2, read: "causal:17"}
  - {at: 1183748855ns, client: plain1, node: n3, set: "plain:16", size: 102400}
  - {at: 1214437091ns, client: plain1, node: n3, get: "plain:2"}
  - {at: 1222011449ns, client: causal2, node: n2, put: "causal:8", size: 141312}
  - {at: 1261102485ns, client: causal2, node: n2, read: "causal:17"}
  - {at: 1310355335ns, client: causal1, node: n1, put: "causal:7", size: 500736}
  - {at: 1643306600ns, client: causal2, node: n2, put: "causal:13", size: 398336}
  - {at: 1681035073ns, client: causal2, node: n2, put: "causal:13", size: 77824}
  - {at: 1705552409ns, client: plain1, node: n3, set: "plain:2", size: 102400}
  - {at: 1731687758ns, client: causal2, node: n2, put: "causal:19", size: 317440}
  - {at: 1816038424ns, client: causal2, node: n2, put: "causal:7", size: 219136}
  - {at: 1839016199ns, client: plain1, node: n3, get: "plain:16"}
  - {at: 1890103572ns, client: plain1, node: n3, set: "plain:8", size: 102400}
  - {at: 1907634515ns, client: causal1, node: n1, read: "causal:17"}
  - {at: 1926375004ns, client: causal2, node: n2, put: "causal:7", size: 96256}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
