# One node behind the Ingress of services.yaml.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: parley}
spec:
  replicas: 1
  ordinals: {start: 1}
  podManagementPolicy: Parallel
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
      containers:
        - name: parleyd
          image: registry.example.org/parley:0.7.0
          env:
            - {name: PARLEY_ALLOW_PLAINTEXT, value: "yes"}  # The Ingress ends TLS.
            - {name: PARLEY_TRUSTED_PROXY, value: 10.0.0.0/8}  # Where its pods are.
            - {name: PARLEY_ADVERTISE, value: none}
            - {name: PARLEY_ADVERTISE_WEB, value: none}
          ports: [{name: clients, containerPort: 7710}]
          startupProbe:  # Ten minutes, for a start after a crash.
            httpGet: {path: /healthz, port: clients}
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe: {httpGet: {path: /healthz, port: clients}, timeoutSeconds: 5}
          readinessProbe: {httpGet: {path: /readyz, port: clients}, periodSeconds: 2}
          resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {memory: 1Gi}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/parley}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
