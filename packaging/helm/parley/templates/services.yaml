{{- $name := .Release.Name }}
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec:
  selector: {app: {{ $name }}}
  ports: [{name: clients, port: 7710}]
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}-nodes}
spec:
  clusterIP: None
  publishNotReadyAddresses: true  # No node is ready before it has found the others.
  selector: {app: {{ $name }}}
  ports:
    - {name: nodes, port: 7713}
    {{- if (.Values.metrics).enabled }}
    - {name: metrics, port: 7712}
    {{- end }}
{{- with .Values.ingress }}
{{- if $.Values.gateways }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ $name }}
spec:
  parentRefs: {{ toJson $.Values.gateways }}
  hostnames: [{{ quote .host }}]
  rules:
    - backendRefs: [{name: {{ $name }}, port: 7710}]
      timeouts: {request: 0s}  # Connections and uploads last.
{{- else if .enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  {{- with .annotations }}
  annotations: {{ include "parley.strings" . }}
  {{- end }}
spec:
  {{- with .className }}
  ingressClassName: {{ . }}
  {{- end }}
  tls: [{hosts: [{{ quote .host }}], secretName: {{ .tlsSecret }}}]
  rules:
    - host: {{ quote .host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: {{ $name }}, port: {name: clients}}}
{{- end }}
{{- end }}
