# Three controllers without Helm. Use the image from docs/kubernetes.md, or any image with Java 25 and the archive in
# /opt/mqcontroller. Configure the brokers with:
# controllerAddr = mqcontroller-0.mqcontroller:9877;mqcontroller-1.mqcontroller:9877;mqcontroller-2.mqcontroller:9877
apiVersion: v1
kind: Service
metadata:
  name: mqcontroller
  labels: {app: mqcontroller}
spec:
  clusterIP: None
  # The first start needs all three, so they must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {app: mqcontroller}
  ports:
    - {name: controller, port: 9877}
    - {name: http, port: 9880}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: mqcontroller
data:
  # controllerDLegerSelfId comes from the number in the pod's name.
  controller.conf: |
    controllerDLegerGroup = group1
    controllerDLegerPeers = n0-mqcontroller-0.mqcontroller:9877;n1-mqcontroller-1.mqcontroller:9877;n2-mqcontroller-2.mqcontroller:9877
    controllerStorePath = /var/lib/mqcontroller
    logFormat = json
    # An unmodified broker cannot prove who it is when its Pod gets a new address. Name the range of the brokers' Pods, or a headless
    # Service with publishNotReadyAddresses that selects them. docs/security.md describes what these hosts may do.
    #trustedHosts = 10.244.0.0/16
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mqcontroller
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: mqcontroller}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mqcontroller
spec:
  serviceName: mqcontroller
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: mqcontroller}
  template:
    metadata:
      labels: {app: mqcontroller}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9880"
    spec:
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: mqcontroller}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
      containers:
        - name: mqcontroller
          image: mqcontroller:0.8.0
          # exec lets SIGTERM reach the JVM, which transfers its leadership before it exits.
          command: ["/bin/sh", "-c", "exec env MQCONTROLLER_CONTROLLERDLEGERSELFID=n${HOSTNAME##*-} /opt/mqcontroller/bin/mqcontroller -c /etc/mqcontroller/controller.conf"]
          ports:
            - {name: controller, containerPort: 9877}
            - {name: http, containerPort: 9880}
          livenessProbe:
            httpGet: {path: /livez, port: http}
            initialDelaySeconds: 20
            periodSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
          lifecycle:
            preStop:
              # The drain transfers leadership and fails the readiness probe. The pause lets the endpoints drop this pod. The pod
              # stops even if no other controller can take over.
              exec:
                command:
                  - /bin/sh
                  - -c
                  - MQCTL_CACHE=none /opt/mqcontroller/bin/mqctl --endpoints 127.0.0.1:9877 --timeout 3s node drain "n${HOSTNAME##*-}"; sleep 3
          resources:
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 768Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: store, mountPath: /var/lib/mqcontroller}
            - {name: configuration, mountPath: /etc/mqcontroller}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: configuration
          configMap: {name: mqcontroller}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata: {name: store}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 5Gi}
