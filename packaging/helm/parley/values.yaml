# With these values the chart gives three-nodes.yaml and services.yaml of packaging/kubernetes.

image:
  repository: registry.example.org/parley
  tag: ""  # By default the chart's appVersion.

# 1 is a node on its own; a cluster has 3 or more. The first installation fixes the founders, so
# read docs/operate/install.md before you change it later.
nodes: 3

# The Secret of a cluster, with cluster.key, ca.pem, node.pem and node.key.
nodesSecret: parley-nodes

# A Secret whose keys become files in /etc/parley-secrets, for options that name a file.
secret: ""

# Options of parleyd, as in PARLEY_S3_KEY_FILE: /etc/parley-secrets/s3.key.
env: {}

# The network of the Ingress's pods.
trustedProxy: 10.0.0.0/8

ingress:
  enabled: true
  host: chat.example.org
  tlsSecret: parley-tls
  className: ""
  annotations: {}

storage:
  size: 20Gi
  className: ""

resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {memory: 1Gi}}

# Keeps the nodes on different machines. Switch it off only for a trial.
spread: true
