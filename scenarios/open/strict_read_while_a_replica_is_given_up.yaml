# While a destroyed replica is given up, a strict read through the other one fails at once, although
# the next replica answers. No write is lost. It takes this exact timing, so it does not shrink.
name: strict_read_while_a_replica_is_given_up
seed_offset: 375118
duration: 5543520us
cluster:
  nodes: 4
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 1, pw: 0, sloppy: true, strict: true, siblings: winner}
  partitions: 2
  vnodes: 4
  request_timeout: 240ms
  gossip_interval: 120ms
  suspect_after: 380ms
  dead_after: 370ms
  hedge_after: 3300us
  handoff_interval: 1100ms
  anti_entropy_interval: 770ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  ask_all: true
  restart_after_halt: 330ms
  store: {sync: interval, sync_interval: 510ms, log_segment: 16KiB}
  clock: {offset: 1s, drift_per_million: 500}
clients:
  - {name: a, count: 6, key_prefix: "lt:", keys: 20, context: none, half_close: true, retries: 2}
  - {name: b, count: 6, key_prefix: "lt:", keys: 20, context: none, timeout: 220ms}
  - mix: {incr: 4, get: 1}
    keys: 12
    name: flow
    count: 4
    failover: true
    distribution: fresh
    key_prefix: "lt:f"
    value_size: 16
    after_changes: 59ms
    think_time: {low: 1700ms}
network: {connection_timeout: 1s, link: {latency: {low: 7100us}}}
disk: {unsynced: lost}
operations:
  - {at: 96200us, client: b2, node: n3, read: "lt:10"}
  - {at: 96450us, client: b6, node: n3, read: "lt:10"}
  - {at: 96650us, client: a5, node: n1, read: "lt:0"}
  - {at: 99550us, client: b6, node: n2, read: "lt:10"}
  - {at: 99970us, client: b5, node: n2, read: "lt:10"}
  - {at: 100ms, client: b3, node: n2, incr: "lt:6"}
  - {at: 100ms, client: b6, node: n4, put: "lt:2"}
  - {at: 150ms, client: b5, node: n2, batch: "lt:0", by: 953}
  - {at: 389270us, client: b6, node: n2, read: "lt:10"}
  - {at: 389362us, client: a1, node: n2, delete: "lt:10"}
  - {at: 390ms, client: b6, node: n1, put: "lt:2"}
  - {at: 390ms, client: b3, node: n3, set: "lt:19", ttl_form: psetex}
  - {at: 390ms, client: b3, node: n1, incr: "lt:0", by: 394}
  - {at: 390ms, client: b5, node: n4, incr: "lt:14", by: 559}
  - {at: 394080us, client: b6, node: n3, put: "lt:2"}
  - {at: 602ms, client: b1, node: n3, persist: "lt:0"}
  - {at: 605600us, client: a3, node: n3, decr: "lt:0"}
  - {at: 650790us, client: a6, node: n4, multi: "lt:0", ttl: 126ms, by: 869}
  - {at: 656490us, client: a2, node: n2, read: "lt:0"}
  - {at: 662ms, client: b2, node: n4, delete: "lt:6"}
  - {at: 663100us, client: a1, node: n1, read: "lt:6"}
  - {at: 663910us, client: b6, node: n3, delete: "lt:6"}
  - {at: 752ms, client: a2, node: n4, batch: "lt:0", ttl: 132ms, ttl_form: setex}
  - {at: 753400us, client: b6, node: n4, multi: "lt:0", ttl: 73ms, expire_if: always, by: 181}
  - {at: 768400us, client: a3, node: n1, incr: "lt:0", by: 535}
  - {at: 771300us, client: b5, node: n2, getdel: "lt:0"}
  - {at: 780ms, client: b1, node: n2, getdel: "lt:14"}
  - {at: 800120us, client: a5, node: n3, put: "lt:2", ttl: 5401ms}
  - {at: 809ms, client: a6, node: n1, decr: "lt:14", by: 561}
  - {at: 809840us, client: a3, node: n4, pttl: "lt:14"}
  - {at: 810120us, client: b4, node: n1, scan: "lt:14"}
  - {at: 850ms, client: b4, node: n3, get: "lt:0"}
  - {at: 853800us, client: a5, node: n4, decr: "lt:0", by: 640}
  - {at: 871ms, client: a1, node: n1, keys: "lt:8"}
  - at: 875300us
    client: b3
    node: n2
    multi: "lt:14"
    ttl: 5101ms
    ttl_form: pxat
    expire_if: always
    by: 149
  - {at: 875930us, client: a3, node: n2, getdel: "lt:14"}
  - {at: 963400us, client: a4, node: n1, read: "lt:0"}
  - {at: 963500us, client: a4, node: n4, put: "lt:0", ttl_form: setex}
  - {at: 966800us, client: b2, node: n2, put: "lt:0"}
  - {at: 967100us, client: b2, node: n3, put: "lt:0", ttl: 244ms, ttl_form: exat}
  - {at: 1002ms, client: b6, node: n1, get: "lt:0"}
  - {at: 1002440us, client: b4, node: n1, batch: "lt:0"}
  - {at: 1010120us, client: a1, node: n4, remove: "lt:0"}
  - {at: 1014440us, client: a1, node: n2, decr: "lt:0", by: 970}
  - {at: 1220ms, client: a1, node: n2, read: "lt:8"}
  - {at: 1222800us, client: a6, node: n2, read: "lt:8"}
  - {at: 1246800us, client: a3, node: n3, put: "lt:8"}
  - {at: 1246980us, client: a3, node: n4, delete: "lt:8"}
  - {at: 1258788us, client: a6, node: n4, read: "lt:0"}
  - {at: 1294888us, client: a4, node: n2, put: "lt:0", size: 9KiB}
  - {at: 1306888us, client: b5, node: n3, read: "lt:0"}
  - {at: 1307068us, client: b2, node: n1, put: "lt:0"}
  - {at: 1311568us, client: b3, node: n4, read: "lt:0"}
  - {at: 1318800us, client: a1, node: n3, get: "lt:0"}
  - {at: 1318910us, client: b2, node: n4, get: "lt:0"}
  - {at: 1363500us, client: a1, node: n3, read: "lt:1"}
  - {at: 1364120us, client: a4, node: n1, put: "lt:1", ttl: 174ms, ttl_form: psetex}
  - {at: 1364920us, client: b6, node: n2, put: "lt:1", ttl: 284ms}
  - {at: 1402ms, client: a3, node: n3, read: "lt:0"}
  - {at: 1402150us, client: b4, node: n4, delete: "lt:0"}
  - {at: 1402410us, client: a3, node: n3, delete: "lt:0"}
  - {at: 1452918us, client: b5, node: n3, put: "lt:0", ttl_form: ex}
  - {at: 1458018us, client: b3, node: n2, keepttl: "lt:11"}
  - {at: 1458668us, client: b2, node: n3, set: "lt:11", ttl: 251ms, ttl_form: exat}
  - {at: 1458788us, client: b3, node: n1, put: "lt:11", ttl: 102ms}
  - {at: 1464888us, client: b1, node: n1, read: "lt:11"}
  - {at: 1525ms, client: a3, node: n1, pttl: "lt:0"}
  - {at: 1525087us, client: b4, node: n2, get: "lt:0"}
  - {at: 1525159us, client: b2, node: n2, get: "lt:0"}
  - {at: 1527ms, client: b3, node: n1, setnx: "lt:0"}
  - {at: 1545668us, client: b2, node: n1, remove: "lt:8"}
  - {at: 1546208us, client: b1, node: n1, merge: "lt:8", ttl: 343ms}
  - {at: 1546898us, client: b6, node: n1, expire: "lt:8", ttl: 401ms, ttl_form: pxat}
  - {at: 1650ms, client: a4, node: n2, decr: "lt:14", by: 114}
  - {at: 1650270us, client: b6, node: n4, get: "lt:14"}
  - {at: 1650750us, client: b6, node: n2, persist: "lt:14"}
  - {at: 1692ms, client: a4, node: n4, batch: "lt:0", ttl: 231ms, by: 574}
  - {at: 1692710us, client: b5, node: n3, remove: "lt:0"}
  - {at: 1693130us, client: b2, node: n4, flush: "lt:0"}
  - {at: 4336ms, client: a1, node: n2, persist: "lt:0"}
  - {at: 4338800us, client: a5, node: n2, expire: "lt:0", ttl: 150ms, expire_if: xx}
  - at: 4342600us
    client: b3
    node: n3
    multi: "lt:0"
    ttl: 6901ms
    ttl_form: ex
    expire_if: nx
    by: 131
  - {at: 4347ms, client: b1, node: n1, read: "lt:0"}
  - {at: 4352260us, client: b6, node: n2, put: "lt:2", ttl_form: setex}
  - {at: 4362260us, client: b2, node: n2, put: "lt:2", ttl_form: px}
  - {at: 4362540us, client: a6, node: n1, put: "lt:2", ttl: 7ms, ttl_form: px}
  - {at: 4363640us, client: b2, node: n3, read: "lt:2"}
  - {at: 4511260us, client: b4, node: n3, put: "lt:18", ttl: 7301ms, ttl_form: psetex}
  - {at: 4511700us, client: a2, node: n3, put: "lt:18", ttl: 3801ms, size: 1KiB}
  - {at: 4513200us, client: b4, node: n4, put: "lt:18", ttl: 376ms}
  - {at: 4513283us, client: a1, node: n3, read: "lt:18"}
  - {at: 4586260us, client: b6, node: n1, delete: "lt:2"}
  - {at: 4587200us, client: a5, node: n3, put: "lt:2", ttl: 3201ms, ttl_form: setex}
  - {at: 4587610us, client: b4, node: n2, put: "lt:2", ttl: 183ms}
  - {at: 4595450us, client: a3, node: n4, read: "lt:2"}
  - {at: 4595450us, client: b1, node: n2, get: "lt:19"}
  - {at: 4595450us, client: b1, node: n4, get: "lt:0"}
  - {at: 4595450us, client: a1, node: n4, get: "lt:14"}
  - {at: 4596090us, client: a1, node: n1, get: "lt:0"}
  - {at: 4596300us, client: a6, node: n2, getdel: "lt:0"}
  - {at: 4596365us, client: b1, node: n2, incr: "lt:0"}
  - {at: 4601850us, client: b2, node: n2, read: "lt:2"}
  - {at: 4601850us, client: a5, node: n2, get: "lt:19"}
  - {at: 4601850us, client: a1, node: n1, get: "lt:0"}
  - {at: 4601850us, client: b5, node: n1, get: "lt:14"}
  - {at: 4602980us, client: b2, node: n3, delete: "lt:2"}
  - {at: 4604080us, client: b2, node: n1, put: "lt:2", ttl: 1ms, ttl_form: px}
  - {at: 4605040us, client: b4, node: n4, put: "lt:2", ttl: 409ms, ttl_form: psetex}
  - {at: 4612160us, client: b5, node: n2, get: "lt:0"}
  - {at: 4612259us, client: a4, node: n2, read: "lt:0"}
  - {at: 4626300us, client: b1, node: n2, put: "lt:1", ttl_form: exat}
  - {at: 4629300us, client: b2, node: n4, merge: "lt:1", ttl: 121ms}
  - {at: 4695300us, client: b2, node: n4, getdel: "lt:0"}
  - {at: 4742260us, client: a2, node: n1, read: "lt:0"}
  - {at: 4742450us, client: a3, node: n4, delete: "lt:0"}
  - {at: 4746350us, client: a5, node: n4, read: "lt:0"}
  - {at: 4791850us, client: b5, node: n2, remove: "lt:6"}
  - {at: 4792500us, client: a1, node: n2, incr: "lt:6", by: 216}
  - {at: 4792730us, client: a4, node: n4, incr: "lt:6", by: 642}
  - {at: 4792880us, client: a1, node: n3, pttl: "lt:6"}
  - {at: 4908260us, client: a3, node: n1, read: "lt:2"}
  - {at: 4908260us, client: b4, node: n1, pttl: "lt:19"}
  - {at: 4908260us, client: a5, node: n4, get: "lt:0"}
  - {at: 4908260us, client: a1, node: n3, get: "lt:14"}
faults:
  - {at: 393800us, kind: lose, nodes: n1}
  - {at: 394ms, kind: checkpoint, nodes: "n3 n1"}
  - {at: 650ms, kind: restore, nodes: "n3 n1", for: 232ms}
  - {at: 1458ms, kind: audit}
  - {at: 4595300us, kind: lose, nodes: n4}
  - {at: 4602260us, kind: audit}
  - {at: 4910520us, kind: audit}
  - {at: 5248520us, kind: audit}
converge_within: 246s
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
