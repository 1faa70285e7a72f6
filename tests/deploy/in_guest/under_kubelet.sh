# shellcheck shell=bash
# The manifest on a Kubernetes cluster of one node, by the commands of docs/kubernetes.md.

# shellcheck source=tests/deploy/in_guest/in_containers.sh
source /payload/in_guest/in_containers.sh
# shellcheck source=tests/deploy/in_guest/one_node_kubernetes.sh
source /payload/in_guest/one_node_kubernetes.sh

MANIFEST=/usr/share/dunlin/kubernetes/dunlin.yaml

load_images() {
    local name
    name=$(awk '$1 == "image:" { print $2; exit }' $MANIFEST)
    docker tag dunlin "$name"
    printf 'FROM dunlin\nENTRYPOINT ["sleep", "infinity"]\n' | docker build -t pause:1 -
    docker save "$name" pause:1 | ctr --namespace k8s.io images import -
    systemctl stop docker.socket docker containerd
    iptables --policy FORWARD ACCEPT # Docker has changed it
}

in_pod() { # number command...
    kubectl exec "dunlin-$1" -- "${@:2}"
}

cluster() { # command...
    in_pod 0 dunlin cluster "$@" --address dunlin:7000
}

pod_address() { # number
    api "api/v1/namespaces/default/pods/dunlin-$1" | sed -nE 's/.*"podIP": "(.*)".*/\1/p' | grep .
}

are_ready() { # count
    api apis/apps/v1/namespaces/default/statefulsets/dunlin | grep -E "\"readyReplicas\": $1\b"
}

# All pods must fit on the one node. Nothing else of the manifest is changed.
apply_manifest() {
    mkdir -p manifest
    cp $MANIFEST manifest
    cat >manifest/kustomization.yaml <<'END'
resources: [dunlin.yaml]
patches:
  - target: {kind: StatefulSet}
    patch: |
      - {op: remove, path: /spec/template/spec/affinity}
      - {op: replace, path: /spec/template/spec/containers/0/resources/requests,
         value: {cpu: 100m, memory: 200Mi}}
END
    kubectl apply -k manifest
}

found_cluster() {
    # shellcheck disable=SC2034 # for ask()
    login=(--pass correct-horse)
    kubectl create secret generic dunlin --from-literal=password=correct-horse \
        --from-literal=peer-secret="$(openssl rand -hex 24)"
    apply_manifest
    eventually in_pod 0 dunlin serve --found --config /etc/dunlin/config/dunlin.yaml --node dunlin-0
    eventually are_ready 3
    cluster health --wait 5m
    write_keys "$(pod_address 1)" 100
    same "$(in_pod 2 dunlin get key7 --address dunlin-clients:7000)" value7
    ok "three pods find each other by cluster DNS, become ready, and serve behind the Service"
}

scale_up() {
    kubectl scale statefulset dunlin --replicas=4
    eventually are_ready 4
    cluster health --wait 5m
    has_keys "$(pod_address 3)" 100
    ok "a fourth pod joins by itself"
}

lose_volume() {
    kubectl delete pvc data-dunlin-1 --wait=false
    kubectl delete pod dunlin-1
    eventually pod_address 1
    eventually are_ready 4
    cluster health --wait 30m
    has_keys "$(pod_address 1)" 100
    same "$(find /volumes -name lock | wc -l)" 5
    ok "a pod whose volume is lost is refilled on a new one"
}

scale_down() {
    cluster remove dunlin-3 --now --wait
    kubectl scale statefulset dunlin --replicas=3
    kubectl delete pvc data-dunlin-3
    eventually are_ready 3
    cluster health --wait 5m
    has_keys "$(pod_address 0)" 100
    ok "the fourth pod leaves"
}

replace_pod() {
    local before
    before=$(pod_address 2)
    kubectl delete pod dunlin-2
    eventually pod_address 2
    [ "$(pod_address 2)" != "$before" ]
    eventually are_ready 3
    cluster health --wait 5m
    has_keys "$(pod_address 2)" 100
    ok "a deleted pod returns to its volume, at a new address"
}

has_restarted() { # number
    api "api/v1/namespaces/default/pods/dunlin-$1" | grep '"restartCount": 1'
}

hang_pod() {
    pkill -STOP --full '^dunlin serve .*--node=dunlin-2'
    eventually are_ready 2
    eventually has_restarted 2
    eventually are_ready 3
    cluster health --wait 5m
    ok "the probes take a node that hangs out of the Service, and restart it"
}

operate() {
    install_package new
    build_image
    load_images
    start_kubernetes
    found_cluster
    scale_up
    lose_volume
    scale_down
    replace_pod
    hang_pod
}
