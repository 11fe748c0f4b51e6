<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mqcontroller</groupId>
    <artifactId>mqcontroller-it-rocketmq</artifactId>
    <version>0.8.0</version>
    <relativePath>../integration-tests/rocketmq</relativePath>
  </parent>
  <artifactId>mqcontroller-examples-lint</artifactId>
  <name>examples (lint)</name>
  <description>Formats and lints the examples' sources. Their own POMs lack our settings, so that users can copy them.</description>

  <dependencyManagement>
    <dependencies>
      <!-- The version of the parent in spring-boot/pom.xml. Maven does not pass its managed versions on to this module. -->
      <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>4.2.1</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- These bring in the libraries that the sources need. -->
    <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-example-java</artifactId><version>1.0</version></dependency>
    <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-example-spring-boot</artifactId><version>1.0</version></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.basedir}/java/src/main/java</root>
                <root>${project.basedir}/spring-boot/src/main/java</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java><includes><include>*/src/**/*.java</include></includes></java>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
