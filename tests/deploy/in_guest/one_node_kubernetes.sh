# shellcheck shell=bash
# Kubernetes on the guest alone, from the programs in /payload/kubernetes: control plane, kubelet,
# kube-proxy and CoreDNS as units, pods on a bridge, and six local volumes. Each of them is the
# administrator, which is safe only because the guest has no network.

PATH+=:/payload/kubernetes
export KUBECONFIG=/root/shop/kubeconfig

api() { # path
    curl --silent --fail --cacert api.pem -H 'Authorization: Bearer admin' \
        "https://10.0.0.1:6443/$1?pretty=true"
}

launch() { # program option...
    systemd-run --quiet --same-dir --unit "$1" --setenv GOGC=400 "$(command -v "$1")" "${@:2}"
}

start_control_plane() {
    local controllers=statefulset,serviceaccount,endpointslice,disruption
    controllers+=,persistentvolume-binder,pvc-protection,pv-protection
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=api \
        -addext subjectAltName=IP:10.0.0.1 -keyout api.key -out api.pem
    echo admin,admin,admin,system:masters >tokens
    cat >"$KUBECONFIG" <<'END'
apiVersion: v1
kind: Config
clusters:
  - {name: guest, cluster: {server: "https://10.0.0.1:6443", certificate-authority: api.pem}}
users: [{name: admin, user: {token: admin}}]
contexts: [{name: guest, context: {cluster: guest, user: admin}}]
current-context: guest
END
    launch etcd --data-dir /run/etcd
    launch kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address 10.0.0.1 \
        --tls-cert-file api.pem --tls-private-key-file api.key --token-auth-file tokens \
        --service-account-key-file api.pem --service-account-signing-key-file api.key \
        --service-account-issuer guest --service-cluster-ip-range 10.96.0.0/24 \
        --disable-admission-plugins TaintNodesByCondition --enable-priority-and-fairness=false
    eventually api readyz
    launch kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false \
        --secure-port 0 --controllers $controllers
    launch kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
}

start_runtime() {
    modprobe br_netfilter
    sysctl -q net.ipv4.ip_forward=1
    mkdir -p /etc/cni/net.d
    cat >/etc/cni/net.d/pods.conflist <<'END'
{"cniVersion": "1.0.0", "name": "pods",
 "plugins": [{"type": "bridge", "bridge": "pods", "isDefaultGateway": true, "hairpinMode": true,
              "ipam": {"type": "host-local", "subnet": "10.1.0.0/24"}}]}
END
    cat >/etc/containerd/config.toml <<'END'
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "docker.io/library/pause:1"
cni.bin_dir = "/usr/lib/cni"
END
    systemctl start containerd
}

start_node() {
    cat >kubelet.yaml <<'END'
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
tlsCertFile: api.pem
tlsPrivateKeyFile: api.key
clusterDomain: cluster.local
clusterDNS: [10.0.0.1]
END
    cat >Corefile <<END
. {
    bind 10.0.0.1
    kubernetes cluster.local {
        kubeconfig $KUBECONFIG guest
    }
}
END
    launch kubelet --kubeconfig "$KUBECONFIG" --config kubelet.yaml --node-ip 10.0.0.1
    eventually api api/v1/nodes/guest
    launch kube-proxy --kubeconfig "$KUBECONFIG" --cluster-cidr 10.1.0.0/24
    launch coredns
}

add_volumes() {
    local name
    for name in volume{1..6}; do
        mkdir -p "/volumes/$name"
        cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: $name}
spec:
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /volumes/$name}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [guest]}]
END
    done | kubectl create --validate=false -f -
}

start_kubernetes() {
    start_runtime
    start_control_plane
    start_node
    add_volumes
    ok "$(kubelet --version) runs"
}
