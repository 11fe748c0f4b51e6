<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %thread %logger{0} %msg %kvp{NONE}%n</pattern></encoder>
  </appender>
  <!-- The simulated controllers lose their brokers all the time; a seed that fails prints what matters itself. -->
  <logger name="io.mqcontroller.controller" level="OFF"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
