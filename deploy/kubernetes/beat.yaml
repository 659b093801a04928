# Queues the jobs that are due. With several replicas, one is active and another takes over when it stops.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: beat
  namespace: aggregator
  labels:
    app.kubernetes.io/name: aggregator
    app.kubernetes.io/component: beat
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: aggregator
      app.kubernetes.io/component: beat
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aggregator
        app.kubernetes.io/component: beat
    spec:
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
        - name: beat
          image: aggregator:latest  # yours, by its digest
          args: [beat]
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 512Mi}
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
