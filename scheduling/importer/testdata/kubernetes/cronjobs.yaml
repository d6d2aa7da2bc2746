apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {password: not-to-be-copied}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: dump
  namespace: data
  labels: {app.kubernetes.io/name: dump}
spec:
  schedule: "0 3 */2 * 1"
  timeZone: Europe/Berlin
  concurrencyPolicy: Replace
  startingDeadlineSeconds: 200
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 3600
      completions: 6
      parallelism: 2
      template:
        spec:
          restartPolicy: Never
          nodeSelector: {disk: ssd}
          volumes: [{name: data}]
          initContainers:
            - &common
              name: wait
              image: postgres:17
              command: [pg_isready]
          containers:
            - <<: *common
              name: dump
              command: [pg_dump, "$(DB)", "$$(DB)", "$(OTHER)", "${DB}"]
              env:
                - {name: DB, value: orders}
                - name: PGPASSWORD
                  valueFrom:
                    secretKeyRef: {name: db, key: password}
              resources:
                limits: {cpu: 500m, memory: 1.5Gi}
---
kind: List
items:
  - kind: CronJob
    metadata: {name: entrypoint}
    spec:
      schedule: "@hourly"
      jobTemplate: {spec: {template: {spec: {containers: [{name: a, image: own}]}}}}
