<?xml version="1.0" encoding="UTF-8"?>
<!-- For mqctl: what it says goes through its reports; only what the parts that it borrows can't go on with is logged. -->
<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>mqctl: %msg %kvp{NONE}%n</pattern></encoder>
  </appender>
  <root level="ERROR"><appender-ref ref="STDERR"/></root>
</configuration>
