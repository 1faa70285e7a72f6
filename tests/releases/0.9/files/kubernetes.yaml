cluster: dunlin
directory: /var/lib/dunlin/data
listen: 0.0.0.0:7000
listen_peers: 0.0.0.0:8000
listen_metrics: 0.0.0.0:9100
password_file: /etc/dunlin/secret/password
peer_secret_file: /etc/dunlin/secret/peer-secret
scan: cluster
dbsize: cluster
refusal_code: unsupported
redirects: hosts
databases: 16
# New pods join once the plan has been the same for this long.
timing: {auto_commit_after: 30s}
# The founders. Leave this list as it is when you scale.
members:
  - name: dunlin-0
    address: "dunlin-0.dunlin:8000"
    client_address: "dunlin-0.dunlin:7000"
  - name: dunlin-1
    address: "dunlin-1.dunlin:8000"
    client_address: "dunlin-1.dunlin:7000"
  - name: dunlin-2
    address: "dunlin-2.dunlin:8000"
    client_address: "dunlin-2.dunlin:7000"
keyspaces:
  - {name: default, prefix: "", n: 3, r: 2, w: 2}
  # For locks and compare-and-set. A cluster from before release 0.6 ignores this entry.
  - {name: cas, prefix: "cas:", n: 3, linearizable: true, atomicity: best_effort,
     survives_flush: true, new_clusters_only: true}
