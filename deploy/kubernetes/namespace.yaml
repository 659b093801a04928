# Everything runs in one namespace, which accepts only hardened pods.
apiVersion: v1
kind: Namespace
metadata:
  name: aggregator
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
