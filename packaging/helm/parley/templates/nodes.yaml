{{- $name := .Release.Name }}
{{- $clustered := gt (int .Values.nodes) 1 }}
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}}
spec:
  replicas: {{ .Values.nodes }}
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  {{- if $clustered }}
  minReadySeconds: 20  # In an update, a node leads again before the next one stops.
  {{- end }}
  serviceName: {{ $name }}-nodes
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata: {labels: {app: {{ $name }}}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false  # Their variables would begin with PARLEY_.
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      {{- if and $clustered .Values.spread }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: {{ $name }}}}
      {{- end }}
      containers:
        - name: parleyd
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          env:
            - {name: PARLEY_ALLOW_PLAINTEXT, value: "yes"}  # The Ingress ends TLS.
            - {name: PARLEY_TRUSTED_PROXY, value: {{ quote .Values.trustedProxy }}}
            - {name: PARLEY_ADVERTISE, value: none}
            - {name: PARLEY_ADVERTISE_WEB, value: none}
            {{- if $clustered }}
            - name: PARLEY_NODE
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            {{- $founders := list }}
            {{- range untilStep 1 (int (add1 .Values.nodes)) 1 }}
            {{- $founders = append $founders (printf "%d=%s-%d.%s-nodes:7713" . $name . $name) }}
            {{- end }}
            - {name: PARLEY_NODES, value: {{ join ", " $founders | quote }}}
            - {name: PARLEY_REPLACE_LOST, value: "yes"}
            - {name: PARLEY_CLUSTER_KEY_FILE, value: /etc/parley/cluster.key}
            - {name: PARLEY_NODE_CA_FILE, value: /etc/parley/ca.pem}
            - {name: PARLEY_NODE_CERT_FILE, value: /etc/parley/node.pem}
            - {name: PARLEY_NODE_CERT_KEY_FILE, value: /etc/parley/node.key}
            {{- end }}
            {{- range $variable, $value := .Values.env }}
            - {name: {{ $variable }}, value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}}
            {{- end }}
          ports: [{name: clients, containerPort: 7710}]
          startupProbe:  # Ten minutes, for a start after a crash.
            httpGet: {path: /healthz, port: clients}
            periodSeconds: 2
            {{- /* A node that restores a backup does not listen until it has ended. */}}
            failureThreshold: {{ hasKey .Values.env "PARLEY_RESTORE" | ternary 43200 300 }}
          livenessProbe: {httpGet: {path: /healthz, port: clients}, timeoutSeconds: 5}
          readinessProbe: {httpGet: {path: /readyz, port: clients}, periodSeconds: 2}
          resources: {{ toJson .Values.resources }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/parley}
            {{- if $clustered }}
            - {name: keys, mountPath: /etc/parley, readOnly: true}
            {{- end }}
            {{- if .Values.secret }}
            - {name: secrets, mountPath: /etc/parley-secrets, readOnly: true}
            {{- end }}
      {{- if or $clustered .Values.secret }}
      volumes:
        {{- if $clustered }}
        - {name: keys, secret: {secretName: {{ .Values.nodesSecret }}, defaultMode: 0440}}
        {{- end }}
        {{- with .Values.secret }}
        - {name: secrets, secret: {secretName: {{ . }}, defaultMode: 0440}}
        {{- end }}
      {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ .Values.storage.size }}}}
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
{{- if $clustered }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{ $name }}}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: {{ $name }}}}
{{- end }}
