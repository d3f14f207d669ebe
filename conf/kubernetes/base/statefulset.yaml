apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: closedloopd
spec:
  serviceName: closedloopd
  replicas: 1
  podManagementPolicy: Parallel
  template:
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        # On OpenShift, remove the next three lines.
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: closedloopd
          image: closedloopd
          env:
            # Not /run/secrets, below which Kubernetes mounts workload identity tokens.
            - {name: CREDENTIALS_DIRECTORY, value: /run/credentials}
          ports:
            - {name: web, containerPort: 8080}
            - {name: intake, containerPort: 8081}
            - {name: metrics, containerPort: 9464}
          # The intake port opens at once, and accepts survey webhooks during a migration or a database outage. Some
          # platforms never retry, so the pod must stay in the Service then. Monitor /readyz on the metrics port.
          startupProbe:
            httpGet: {path: /readyz, port: intake}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /readyz, port: intake}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: intake}
            periodSeconds: 5
            timeoutSeconds: 3
          lifecycle:
            # Lets the Service stop sending requests first.
            preStop:
              exec: {command: [sleep, "5"]}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          # No subPath: such mounts are never updated.
          volumeMounts:
            - {name: config, mountPath: /etc/closedloop, readOnly: true}
            - {name: credentials, mountPath: /run/credentials, readOnly: true}
            - {name: run, mountPath: /run/closedloop}
            - {name: data, mountPath: /var/lib/closedloop}
      volumes:
        - name: config
          configMap: {name: closedloopd}
        - name: credentials
          secret: {secretName: closedloopd, defaultMode: 288}  # 0440
        - name: run
          emptyDir: {medium: Memory, sizeLimit: 1Mi}
