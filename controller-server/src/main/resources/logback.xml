<?xml version="1.0" encoding="UTF-8"?>
<!-- For people: one line an event, key=value. logFormat=json takes logback-json.xml instead. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="ch.qos.logback.core.encoder.LayoutWrappingEncoder">
      <layout class="io.mqcontroller.server.log.OneLineLayout"/>
    </encoder>
  </appender>
  <logger name="io.netty" level="WARN"/>
  <!-- Who changed what. With a level of its own no change of levels turns it off. -->
  <logger name="audit" level="INFO"/>
  <root level="${LOG_LEVEL:-INFO}">
    <appender-ref ref="stdout"/>
  </root>
</configuration>
