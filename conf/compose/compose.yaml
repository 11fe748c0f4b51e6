# A trial cluster on one machine: three controllers, a name server, two brokers with the agent, Prometheus and Grafana.
# Load the mqcontroller image from its file first:
#   docker load -i mqcontroller-VERSION-image.tar
#   docker compose -f conf/compose/compose.yaml up --detach
name: mqcontroller

x-controller: &controller
  image: &image mqcontroller:${MQCONTROLLER_VERSION:-0.8.0}
  # The image is not published, so an image of this name in a registry is something else.
  pull_policy: never
  restart: on-failure
  environment:
    MQCONTROLLER_CONTROLLERDLEGERGROUP: group1
    # Each controller finds itself in this list by its host name.
    MQCONTROLLER_CONTROLLERDLEGERPEERS: n0-controller-0:9877;n1-controller-1:9877;n2-controller-2:9877
    # A browser on this machine arrives from the network's gateway. The containers get other addresses when they are recreated.
    MQCONTROLLER_TRUSTEDHOSTS: ${MQCONTROLLER_SUBNET:-10.98.77}.1,broker-1,broker-2,namesrv

# The agent and Java come from the mqcontroller image. RocketMQ comes from a volume that the name server's image fills.
x-broker: &broker
  image: *image
  pull_policy: never
  restart: on-failure
  # The companion cannot kill a broker that is process 1 (killFrozenBroker).
  init: true
  command: mqbroker -c /etc/rocketmq/broker.conf
  depends_on: [namesrv]
  # A stopping master needs time to forward sends to its successor.
  stop_grace_period: 45s
  environment:
    ROCKETMQ_HOME: /opt/rocketmq
    JAVA_OPT_EXT: -Xms512m -Xmx512m

services:
  controller-0:
    <<: *controller
    hostname: controller-0
    ports: ["127.0.0.1:9880:9880"]
    volumes: ["controller-0:/var/lib/mqcontroller"]
  controller-1:
    <<: *controller
    hostname: controller-1
    ports: ["127.0.0.1:9881:9880"]
    volumes: ["controller-1:/var/lib/mqcontroller"]
  controller-2:
    <<: *controller
    hostname: controller-2
    ports: ["127.0.0.1:9882:9880"]
    volumes: ["controller-2:/var/lib/mqcontroller"]

  namesrv:
    image: apache/rocketmq:${ROCKETMQ_VERSION:-5.5.1}
    restart: on-failure
    command: sh mqnamesrv
    ports: ["127.0.0.1:9876:9876"]
    environment:
      JAVA_OPT_EXT: -Xms256m -Xmx256m -Xmn128m
    volumes: ["rocketmq:/home/rocketmq/rocketmq-${ROCKETMQ_VERSION:-5.5.1}"]

  broker-1:
    <<: *broker
    hostname: broker-1
    volumes:
      - rocketmq:/opt/rocketmq:ro
      - ./broker.conf:/etc/rocketmq/broker.conf:ro
      - broker-1:/var/lib/mqcontroller
  broker-2:
    <<: *broker
    hostname: broker-2
    volumes:
      - rocketmq:/opt/rocketmq:ro
      - ./broker.conf:/etc/rocketmq/broker.conf:ro
      - broker-2:/var/lib/mqcontroller

  prometheus:
    image: prom/prometheus:v3.5.0
    restart: on-failure
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../prometheus/rules.yml:/etc/prometheus/rules.yml:ro

  grafana:
    image: grafana/grafana:12.1.0
    restart: on-failure
    ports: ["127.0.0.1:3000:3000"]
    environment:
      # The port is published on this machine only, so viewers need no authentication.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/mqcontroller.json
    volumes:
      - ./grafana/datasources:/etc/grafana/provisioning/datasources:ro
      - ./grafana/dashboards:/etc/grafana/provisioning/dashboards:ro
      - ../grafana:/var/lib/grafana/dashboards:ro

networks:
  default:
    # Fixed, so that trustedHosts can name the gateway. MQCONTROLLER_SUBNET chooses the first three numbers.
    ipam:
      config:
        - subnet: ${MQCONTROLLER_SUBNET:-10.98.77}.0/24
          gateway: ${MQCONTROLLER_SUBNET:-10.98.77}.1

volumes:
  controller-0:
  controller-1:
  controller-2:
  broker-1:
  broker-2:
  rocketmq:
    # A volume is filled once, so each release has its own.
    name: mqcontroller-rocketmq-${ROCKETMQ_VERSION:-5.5.1}
