# A Dunlin cluster on Kubernetes 1.25 or later. docs/kubernetes.md explains how to run and scale it.
#
#     kubectl create secret generic dunlin --from-literal=password="$(openssl rand -hex 24)" \
#         --from-literal=peer-secret="$(openssl rand -hex 24)"
#     kubectl apply -f dunlin.yaml
#     ./rollout --found                # at first: founds the cluster, and waits for the pods
#     ./rollout                        # after a change: replaces the pods

# Gives each pod its stable name, and resolves to all pods.
apiVersion: v1
kind: Service
metadata:
  name: dunlin
  labels: {app.kubernetes.io/name: dunlin}
spec:
  clusterIP: None
  # A pod is ready only once it has reached others, so their names must resolve before that.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: dunlin}
  ports:
    - {name: clients, port: 7000}
    - {name: peers, port: 8000}
    - {name: metrics, port: 9100}
---
# For applications: leads only to pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: dunlin-clients
  labels: {app.kubernetes.io/name: dunlin}
spec:
  selector: {app.kubernetes.io/name: dunlin}
  ports:
    - {name: clients, port: 7000}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dunlin
  labels: {app.kubernetes.io/name: dunlin}
spec:
  # With n: 3, any two pods may hold the quorum of some key.
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: dunlin}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dunlin
  labels: {app.kubernetes.io/name: dunlin}
spec:
  serviceName: dunlin
  replicas: 3
  # OrderedReady would wait for ever: the first pod cannot be ready alone.
  podManagementPolicy: Parallel
  # RollingUpdate would delete a pod while another is down, whatever the budget says. The script
  # `rollout` evicts them instead.
  updateStrategy: {type: OnDelete}
  # Time for a restarted pod to receive its hints, before an update stops the next one.
  minReadySeconds: 30
  selector:
    matchLabels: {app.kubernetes.io/name: dunlin}
  template:
    metadata:
      labels: {app.kubernetes.io/name: dunlin}
      annotations:
        # The nodes' file is part of the template, so that each pod keeps the one that fits its
        # image, and `kubectl rollout undo` restores both.
        dunlin.yaml: |
          cluster: dunlin
          directory: /var/lib/dunlin/data
          listen: 0.0.0.0:7000
          listen_peers: 0.0.0.0:8000
          listen_metrics: 0.0.0.0:9100
          password_file: /etc/dunlin/secret/password
          peer_secret_file: /etc/dunlin/secret/peer-secret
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
            # Linearizable keys, with WATCH. Only a new cluster takes this entry.
            - {name: cas, prefix: "cas:", n: 3, linearizable: true, atomicity: best_effort,
               survives_flush: true, new_clusters_only: true}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The preStop pause, request_timeout and one flush.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 700
        runAsGroup: 700
        fsGroup: 700
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # Dunlin takes each pod for a host of its own.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: dunlin}
      containers:
        - name: dunlin
          # Build it from server/packaging/Containerfile, and name your registry here.
          image: dunlin:0.10
          command: [dunlin]
          args:
            - serve
            - --log-format=json
            - --config=/etc/dunlin/config/dunlin.yaml
            - --node=$(POD_NAME)
            - --advertise=$(POD_NAME).dunlin:7000
            - --advertise-peers=$(POD_NAME).dunlin:8000
            - --discover=dunlin:7000
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            # For `kubectl exec dunlin-0 -- dunlin cluster ...`.
            - name: DUNLIN_PASSWORD
              valueFrom: {secretKeyRef: {name: dunlin, key: password}}
          ports:
            - {name: clients, containerPort: 7000}
            - {name: peers, containerPort: 8000}
            - {name: metrics, containerPort: 9100}
          # /live also answers during recovery and while the pod waits to be let in, so there is no
          # startup probe.
          livenessProbe:
            httpGet: {path: /live, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # The budget counts ready pods, so one that still fetches its data must not be ready.
          readinessProbe:
            httpGet: {path: /in-sync, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          lifecycle:
            # SIGTERM closes the port at once. The Service must stop sending clients before that.
            preStop:
              exec: {command: [sleep, "5"]}
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/dunlin}
            - {name: config, mountPath: /etc/dunlin/config, readOnly: true}
            - {name: secret, mountPath: /etc/dunlin/secret, readOnly: true}
      volumes:
        - name: config
          downwardAPI:
            items:
              - path: dunlin.yaml
                fieldRef: {fieldPath: "metadata.annotations['dunlin.yaml']"}
        - name: secret
          secret: {secretName: dunlin, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
