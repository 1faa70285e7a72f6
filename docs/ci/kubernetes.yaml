# A sweep as an indexed Job, for Kubernetes 1.29 or later: each pod is a shard. Set the image, the
# seeds and the number of shards, which stands in three places, and then:
#
#     kubectl apply -f docs/ci/kubernetes.yaml
#     kubectl get job dunlin-sweep --watch             # until all shards are Complete or Failed
#     kubectl cp dunlin-results:/out sweep
#     build/release/bin/dunlin-sim merge sweep --quiet
#     kubectl delete -f docs/ci/kubernetes.yaml
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: dunlin-sweep
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 10Gi
---
apiVersion: batch/v1
kind: Job
metadata:
  name: dunlin-sweep
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  # A shard with failures in it has done its work. One that was ended from outside runs again.
  backoffLimitPerIndex: 3
  podFailurePolicy:
    rules:
      - action: FailIndex
        onExitCodes:
          operator: In
          values: [1, 2, 3, 6]
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
            status: "True"
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: shard
          image: dunlin-sim
          command: [sh, -c]
          args:
            - exec dunlin-sim run $(cat scenarios/sweep.txt) --seeds 1..10000 --jobs 4
              --pretty --quiet --shard $((JOB_COMPLETION_INDEX + 1))/8 --out /out
          resources:
            requests:
              cpu: "4"
          volumeMounts:
            - name: out
              mountPath: /out
      volumes:
        - name: out
          persistentVolumeClaim:
            claimName: dunlin-sweep
---
# Holds the results until they have been copied.
apiVersion: v1
kind: Pod
metadata:
  name: dunlin-results
spec:
  containers:
    - name: results
      image: dunlin-sim
      command: [sleep, infinity]
      volumeMounts:
        - name: out
          mountPath: /out
  volumes:
    - name: out
      persistentVolumeClaim:
        claimName: dunlin-sweep
