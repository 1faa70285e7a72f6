# One node of a Dunlin cluster. `dunlin settings` lists all settings, and
# `dunlin serve --check --config FILE` checks this file.

# Its name among the members.
node: "n1"
# Its data. Made at the first start.
directory: "/var/lib/dunlin/n1"
# Where it listens for clients, and for the other nodes.
listen: "10.0.0.1:7000"
listen_peers: "10.0.0.1:8000"
# /metrics, /live, /ready and /in-sync, by plain HTTP without a password.
#listen_metrics: "10.0.0.1:7900"

# --- From here on, the files of all nodes are the same. ---

# Nodes of another cluster are refused.
cluster: "dunlin"

# Keep this file secret. The password of the user `default`, who may do everything:
password: "e305b2adf28b7fa198af54693bdaf7b8"
# Nodes prove to each other that they know this:
peer_secret: "d9998fc846cdf964a12666ac846920fd"
# Applications log in as `app`, with the password in app.password.
users:
  - name: app
    password_sha256: "ff1810de3754d7ff7fac47a8430683f9ad333f21e3898ed00729ad2b8bd887e8"
    keys: ["*"]
    allow: [read, write, scripting]

# The founding members; change them later with `dunlin init --join` and `dunlin cluster`.
# Before the first start, give each its `rack` and `datacentre`, if they differ:
# the replicas of a key are spread over those.
members:
  - name: "n1"
    address: "10.0.0.1:8000"
    client_address: "10.0.0.1:7000"
  - name: "n2"
    address: "10.0.0.2:8000"
    client_address: "10.0.0.2:7000"
  - name: "n3"
    address: "10.0.0.3:8000"
    client_address: "10.0.0.3:7000"

# Fixed for life. Enough for even shares on up to 102 nodes.
# partitions: 1024

# A key has n replicas. A read waits for r of them, a write for w.
keyspaces:
  - {name: default, prefix: "", n: 3, r: 2, w: 2}
  # For locks and compare-and-set: keys that begin with cas: are linearizable.
  - {name: cas, prefix: "cas:", n: 3, linearizable: true, atomicity: best_effort,
     survives_flush: true}

# SCAN and DBSIZE cover the whole cluster; `node`: only this node's share.
scan: cluster
dbsize: cluster
# Commands that Dunlin lacks get -UNSUPPORTED: phpredis would hide -ERR.
refusal_code: unsupported
# Cluster clients leave a node that is cut off, even if they use few keys.
redirects: hosts
# Databases 0 to 15, for URLs that end in a number.
databases: 16
# Rate limiters and locks send Lua scripts. Allow `scripting` only to users you trust.
scripts: true

# When the write-ahead log is synced: always, interval (each second) or never.
store:
  sync: interval
