# One node of a Dunlin cluster. `dunlin settings` lists all settings, and
# `dunlin serve --check --config FILE` checks this file.

# Its name among the members.
node: "n4"
# Its data. Made at the first start.
directory: "/var/lib/dunlin/n4"
# Where it listens for clients, and for the other nodes.
listen: "10.0.0.4:7000"
listen_peers: "10.0.0.4:8000"
# /metrics, /live, /ready and /in-sync, by plain HTTP without a password.
#listen_metrics: "10.0.0.4:7900"
# With an empty directory, it asks the first of these nodes that answers for the
# members and keyspaces, and waits for `dunlin cluster commit`.
join:
  - "10.0.0.1:7000"
  - "10.0.0.2:7000"
  - "10.0.0.3:7000"

# --- From here on, the files of all nodes are the same. ---

cluster: "dunlin"
password: "e305b2adf28b7fa198af54693bdaf7b8"
peer_secret: "d9998fc846cdf964a12666ac846920fd"
users:
- name: app
  password_sha256: "ff1810de3754d7ff7fac47a8430683f9ad333f21e3898ed00729ad2b8bd887e8"
  keys: ["*"]
  allow: [read, write, scripting]
scan: cluster
dbsize: cluster
refusal_code: unsupported
redirects: hosts
databases: 16
scripts: true
store:
  sync: interval
