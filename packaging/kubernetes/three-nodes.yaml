# Three nodes behind the Ingress of services.yaml. Needs Kubernetes 1.28, and the Secret
# parley-nodes with cluster.key, ca.pem, node.pem and node.key.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: parley}
spec:
  replicas: 3
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  # A rolling update would stop a pod even while another is down. update.sh restarts them instead.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  minReadySeconds: 20  # In an update, a node leads again before the next one stops.
  serviceName: parley-nodes
  selector: {matchLabels: {app: parley}}
  template:
    metadata: {labels: {app: parley}}
    spec:
      # imagePullSecrets: [{name: registry}]  # If your registry needs a login.
      # serviceAccountName: parley  # For a role that may use S3.
      automountServiceAccountToken: false
      enableServiceLinks: false  # Their variables would begin with PARLEY_.
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: parley}}
      containers:
        - name: parleyd
          image: registry.example.org/parley:0.7.0
          env:
            - {name: PARLEY_ALLOW_PLAINTEXT, value: "yes"}  # The Ingress ends TLS.
            - {name: PARLEY_TRUSTED_PROXY, value: 10.0.0.0/8}  # Where its pods are.
            - {name: PARLEY_ADVERTISE, value: none}
            - {name: PARLEY_ADVERTISE_WEB, value: none}
            - name: PARLEY_NODE
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - name: PARLEY_NODES
              value: >-
                1=parley-1.parley-nodes:7713,
                2=parley-2.parley-nodes:7713,
                3=parley-3.parley-nodes:7713
            - {name: PARLEY_REPLACE_LOST, value: "yes"}
            - {name: PARLEY_CLUSTER_KEY_FILE, value: /etc/parley/cluster.key}
            - {name: PARLEY_NODE_CA_FILE, value: /etc/parley/ca.pem}
            - {name: PARLEY_NODE_CERT_FILE, value: /etc/parley/node.pem}
            - {name: PARLEY_NODE_CERT_KEY_FILE, value: /etc/parley/node.key}
          ports: [{name: clients, containerPort: 7710}]
          startupProbe:  # Ten minutes, for a start after a crash.
            httpGet: {path: /healthz, port: clients}
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe: {httpGet: {path: /healthz, port: clients}, timeoutSeconds: 5}
          # Not /readyz?all: one shard without a leader would take all pods out of the Service.
          # A new pod is ready when all shards have leaders, or after 10 s when most have.
          readinessProbe: {httpGet: {path: /readyz, port: clients}, periodSeconds: 2}
          resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {memory: 1Gi}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/parley}
            - {name: keys, mountPath: /etc/parley, readOnly: true}
      volumes: [{name: keys, secret: {secretName: parley-nodes, defaultMode: 0440}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: parley}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: parley}}
