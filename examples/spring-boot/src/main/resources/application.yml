rocketmq:
  name-server: ${NAMESRV_ADDR}
  producer:
    group: orders-spring
    access-key: ${ROCKETMQ_USER:}
    secret-key: ${ROCKETMQ_SECRET:}
    send-message-timeout: 15000
    retry-times-when-send-failed: 20
    retry-times-when-send-async-failed: 20
  consumer:
    access-key: ${ROCKETMQ_USER:}
    secret-key: ${ROCKETMQ_SECRET:}
