<?xml version="1.0" encoding="UTF-8"?>
<!-- For machines: one JSON object a line, with a field for each key-value pair of the event. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="io.mqcontroller.server.log.EventFieldsEncoder">
      <withSequenceNumber>false</withSequenceNumber>
      <withNanoseconds>false</withNanoseconds>
      <withContext>false</withContext>
      <withMDC>false</withMDC>
      <withMessage>false</withMessage>
      <withArguments>false</withArguments>
      <withKVPList>false</withKVPList>
    </encoder>
  </appender>
  <logger name="io.netty" level="WARN"/>
  <!-- Who changed what. With a level of its own no change of levels turns it off. -->
  <logger name="audit" level="INFO"/>
  <root level="${LOG_LEVEL:-INFO}">
    <appender-ref ref="stdout"/>
  </root>
</configuration>
