# One node of a Dunlin cluster. `dunlin settings` lists all settings, and
# `dunlin serve --check --config FILE` checks this file.

# Its name among the members.
node: "n1"
# Its data. Made at the first start.
directory: "/var/lib/dunlin/n1"
# Where it listens for clients, and for the other nodes.
# 0.0.0.0 is every IPv4 address of the host, [::] every IPv6 address.
listen: "0.0.0.0:7000"
listen_peers: "0.0.0.0:8000"
# /metrics, /live, /ready and /in-sync, by plain HTTP without a password.
#listen_metrics: "0.0.0.0:7900"
# TLS on both ports. These files lie beside this one.
tls:
  certificate: n1.pem
  key: n1.key
  authority: ca.pem
# With an empty directory it starts only after `dunlin serve --found`, so that a lost disk
# does not make it a second cluster.
founding: once

# --- From here on, the files of all nodes are the same. ---

# Nodes of another cluster are refused.
cluster: "dunlin"

# Keep this file secret. The password of the user `default`, who may do everything:
password: "3790c1eecb2746bb54278573a46b5e09"
# Nodes prove to each other that they know this:
peer_secret: "8dca4c5c1eeecf7a20e5477d42f27e5a"
# Applications log in as `app`, with the password in app.password.
users:
  - name: app
    password_sha256: "557d3b3b0a344f45b14d0bccb80a76b1e60ce50cbff7ab7854b8f5fb4573166e"
    keys: ["*"]
    allow: [read, write, scripting]

# The founding members; change them later with `dunlin init --join` and `dunlin cluster`.
# Before the first start, give each its `rack` and `datacentre`, if they differ:
# the replicas of a key are spread over those.
members:
  - name: "n1"
    address: "db1.example:8000"
    client_address: "db1.example:7000"

# Fixed for life. Enough for even shares on up to 102 nodes.
# partitions: 1024

# A key has n replicas. A read waits for r of them, a write for w.
keyspaces:
  # Every key is linearizable. `atomicity` allows FLUSHDB, and MULTI on several keys.
  - {name: default, prefix: "", n: 1, linearizable: true, atomicity: best_effort}
  # For locks and compare-and-set: keys that begin with cas: are linearizable.
  - {name: cas, prefix: "cas:", n: 1, linearizable: true, atomicity: best_effort,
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
# Libraries take the node for a single Redis server, and cluster clients work too.
redis_mode: both

# When the write-ahead log is synced: always, interval (each second) or never.
store:
  sync: interval
