# The node of dunlin.service. As it is, it runs a cluster of one that only this machine can reach.
# An empty node serves nothing until you found its cluster, once:
# `runuser -u dunlin -- dunlin serve --config /etc/dunlin/dunlin.yaml --found`.
#
# For a real cluster, `dunlin init HOST...` writes a file for each node, and with --join for later
# ones. Put this machine's files beside this one, and start dunlin@NAME.service in place of this
# node. The data remembers its cluster and its node.
#
# `dunlin settings` lists all settings, and `dunlin serve --check --config FILE` checks a file. A
# node reads its file when it starts. `systemctl reload dunlin` reloads certificates, users, secrets
# and the log's settings.

# Nodes of another cluster are refused.
cluster: dunlin
# Which of the members this node is.
node: n1
# Its data. The units can write only below /var/lib/dunlin, unless you add ReadWritePaths=.
directory: /var/lib/dunlin/default

# Where it listens for clients, and for the other nodes. Any address but loopback needs a password.
listen: 127.0.0.1:7000
listen_peers: 127.0.0.1:8000
#password: a long random text
#peer_secret: another one, the same on all nodes
#users: [{name: shop, password: a third one, keys: ["cart:*"], allow: [read, write]}]
# TLS on both ports, with files in /etc/dunlin. `dunlin certificate --help` tells how to make them.
#tls: {certificate: n1.pem, key: n1.key, authority: ca.pem}

# /metrics for Prometheus, /live, /ready and /in-sync, by plain HTTP and without a password.
#listen_metrics: 127.0.0.1:7900

# The founding members, the same on all nodes.
#members:
#  - {name: n1, address: "10.0.0.1:8000", client_address: "10.0.0.1:7000", rack: a}
#  - {name: n2, address: "10.0.0.2:8000", client_address: "10.0.0.2:7000", rack: b}
#  - {name: n3, address: "10.0.0.3:8000", client_address: "10.0.0.3:7000", rack: c}

# A key has n replicas. A read waits for r of them, a write for w.
keyspaces:
  - {name: default, prefix: "", n: 3, r: 2, w: 2}
  # Linearizable keys, with WATCH. Only a new cluster takes this entry.
  - {name: cas, prefix: "cas:", n: 3, linearizable: true, atomicity: best_effort,
     survives_flush: true, new_clusters_only: true}

# A new cluster runs Lua scripts for users with the right `scripting`. An upgraded one needs:
#scripts: true

# none, error, warning, info or detail. `journalctl -u dunlin` shows the log.
#log_level: info
