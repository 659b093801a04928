# Runs the jobs that beat queues, on any number of nodes. It drains within 30 seconds.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: worker
  namespace: aggregator
  labels:
    app.kubernetes.io/name: aggregator
    app.kubernetes.io/component: worker
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: aggregator
      app.kubernetes.io/component: worker
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aggregator
        app.kubernetes.io/component: worker
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: aggregator
              app.kubernetes.io/component: worker
      terminationGracePeriodSeconds: 45
      serviceAccountName: default
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: worker
          image: aggregator:latest  # yours, by its digest
          args: [worker]
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 2Gi}
          envFrom:
            - configMapRef: {name: aggregator}
            - secretRef: {name: aggregator}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: var, mountPath: /project/var}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: var
          persistentVolumeClaim: {claimName: aggregator-var}
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: worker
  namespace: aggregator
  labels:
    app.kubernetes.io/name: aggregator
    app.kubernetes.io/component: worker
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: aggregator
      app.kubernetes.io/component: worker
