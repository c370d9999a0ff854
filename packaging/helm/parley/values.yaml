# With these values the chart gives three-nodes.yaml and services.yaml of packaging/kubernetes.

image:
  repository: registry.example.org/parley
  tag: ""  # By default the chart's appVersion.

# The logins for that registry, as in [{name: registry}].
imagePullSecrets: []

# 1 is a node on its own; a cluster has 3 or more. The first installation fixes the founders, so
# read docs/operate/install.md before you change it later.
nodes: 3

# The Secret of a cluster, with cluster.key, ca.pem, node.pem and node.key.
nodesSecret: parley-nodes

# A Secret whose keys become files in /etc/parley-secrets, for options that name a file.
secret: ""

# Options of parleyd, as in PARLEY_S3_KEY_FILE: /etc/parley-secrets/s3.key. They replace the
# variables that the chart sets itself.
env: {}

# The pods' service account, for a role that may use S3. Without a name it is the namespace's
# default, or with `create` the release's name.
serviceAccount:
  create: false
  name: ""
  annotations: {}  # For IRSA: eks.amazonaws.com/role-arn.

# Opens the monitoring port to other pods, as the port `metrics` of the Service RELEASE-nodes. The
# dashboard then needs env.PARLEY_ADMIN_CERT_FILE and env.PARLEY_ADMIN_CERT_KEY_FILE.
metrics:
  enabled: false

# The network of the Ingress's pods.
trustedProxy: 10.0.0.0/8

ingress:
  enabled: true
  host: chat.example.org
  tlsSecret: parley-tls
  className: ""
  annotations:  # For ingress-nginx. Give another controller the same three settings.
    nginx.ingress.kubernetes.io/proxy-read-timeout: "300"  # Quiet connections stay open.
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"  # Uploads are passed on at once.
    nginx.ingress.kubernetes.io/proxy-body-size: "0"  # The node limits the size of files.

# The Gateways of an HTTPRoute for ingress.host, such as [{name: public, namespace: gateways}].
# With them the chart creates no Ingress. Their listeners end TLS.
gateways: []

storage:
  size: 20Gi
  className: ""

resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {memory: 1Gi}}

# Keeps the nodes on different machines. Switch it off only for a trial.
spread: true

nodeSelector: {}
tolerations: []
podAnnotations: {}
