<?xml version="1.0" encoding="UTF-8"?>
<!-- For processes beside a broker (the companion, -p and check runs): RocketMQ's classes would write into the broker's own logs. -->
<configuration>
  <root level="OFF"/>
</configuration>
