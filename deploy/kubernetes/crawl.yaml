# Without a broker: a job crawls the due sites every few minutes. Use either this or worker.yaml with beat.yaml.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: crawl
  namespace: aggregator
  labels:
    app.kubernetes.io/name: aggregator
    app.kubernetes.io/component: crawl
spec:
  schedule: "*/5 * * * *"
  concurrencyPolicy: Forbid  # no site is crawled twice at once anyway, but pods would wait
  startingDeadlineSeconds: 200
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 0  # the next job does the rest
      activeDeadlineSeconds: 7200
      ttlSecondsAfterFinished: 86400
      template:
        metadata:
          labels:
            app.kubernetes.io/name: aggregator
            app.kubernetes.io/component: crawl
        spec:
          restartPolicy: Never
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
            - name: crawl
              image: aggregator:latest  # yours, by its digest
              command: [sh, -c]  # status 3: finished, but a site failed; see `aggregator health`
              args: ["for what in crawl job; do aggregator $what --due || test $? -eq 3 || exit 1; done"]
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
