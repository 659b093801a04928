# The web pages, the API, the feeds, and the metrics.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: serve
  namespace: aggregator
  labels:
    app.kubernetes.io/name: aggregator
    app.kubernetes.io/component: serve
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: aggregator
      app.kubernetes.io/component: serve
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aggregator
        app.kubernetes.io/component: serve
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: aggregator
              app.kubernetes.io/component: serve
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
        - name: serve
          image: aggregator:latest  # yours, by its digest
          # For more readers, raise `replicas`. Or add --workers N, with one core and 400Mi for each further worker.
          args: [serve, --host, "0.0.0.0"]
          ports:
            - {name: http, containerPort: 8900}
          startupProbe:  # loading the gazetteer takes a second or two
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
            failureThreshold: 60
          readinessProbe:  # without the index, the pod gets no traffic but is not restarted
            httpGet: {path: /readyz, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 20
            timeoutSeconds: 5
          resources:
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 1Gi}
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
apiVersion: v1
kind: Service
metadata:
  name: serve
  namespace: aggregator
  labels:
    app.kubernetes.io/name: aggregator
    app.kubernetes.io/component: serve
  annotations:
    prometheus.io/scrape: "true"
    prometheus.io/port: "8900"
    prometheus.io/path: /metrics
spec:
  selector:
    app.kubernetes.io/name: aggregator
    app.kubernetes.io/component: serve
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: serve
  namespace: aggregator
  labels:
    app.kubernetes.io/name: aggregator
    app.kubernetes.io/component: serve
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: aggregator
      app.kubernetes.io/component: serve
