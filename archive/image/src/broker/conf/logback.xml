<?xml version="1.0" encoding="UTF-8"?>
<!-- Logs to standard output. RocketMQ's own configuration keeps gigabytes of files, which would share the volume with the store. -->
<configuration>
  <appender name="console" class="org.apache.rocketmq.logging.ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSSX"} %p %c %t - %m%n</pattern></encoder>
  </appender>
  <logger name="RocketmqBroker" level="${log.level:-INFO}"/>
  <logger name="RocketmqNamesrv" level="${log.level:-INFO}"/>
  <root level="${log.otherLevel:-WARN}"><appender-ref ref="console"/></root>
</configuration>
