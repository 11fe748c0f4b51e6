<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mqcontroller</groupId>
    <artifactId>mqcontroller</artifactId>
    <version>0.3.0</version>
  </parent>
  <artifactId>mqcontroller-integration-tests</artifactId>
  <name>integration-tests</name>
  <description>Real processes: controllers, name server, Apache's brokers and clients; faults; checkers.</description>

  <properties>
    <!-- OURS, APACHE_DLEDGER or APACHE_JRAFT: whose controllers the scenarios run against. -->
    <it.controller>OURS</it.controller>
    <!-- Release of the brokers and name servers, where a test does not name one: 5.3.0, 5.3.3, 5.4.0, 5.5.0 or 5.5.1. -->
    <it.release>5.5.1</it.release>
    <!-- True: leave out the tests that need root and network namespaces. -->
    <it.skipNetwork>false</it.skipNetwork>
    <!-- The directory whose bin/java gives those tests their network. -->
    <it.network>network</it.network>
    <!-- True: leave out the tests that need strace and the permission to trace processes. -->
    <it.skipStrace>false</it.skipStrace>
    <!-- How long clients whose history is checked go on, at least; each round of faults takes about 15 s. -->
    <it.historySeconds>10</it.historySeconds>
  </properties>

  <dependencies>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <!-- Runs tests in processes that have the libraries of one RocketMQ release. -->
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId><scope>test</scope></dependency>
    <!-- Reads the pages of the documentation. -->
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-heading-anchor</artifactId><scope>test</scope></dependency>
    <!-- The words of tools; the frames are the tests' own. -->
    <dependency>
      <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-proto</artifactId><version>${project.version}</version>
      <scope>test</scope><exclusions><exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>

    <!-- The checker of histories, and strace. Raft itself is not on the class path. -->
    <dependency>
      <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-raft</artifactId><version>${project.version}</version><type>test-jar</type>
      <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>

    <!-- Only the order of the build: what the tests start has to be laid out before them. Nothing of it is on the class path. -->
    <dependency>
      <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-server</artifactId><version>${project.version}</version>
      <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-broker-agent</artifactId><version>${project.version}</version>
      <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-rocketmq-5.5.1</artifactId><version>${project.version}</version><type>pom</type>
      <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-client-driver</artifactId><version>${project.version}</version>
      <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <!-- The order of the build again, for what is not always laid out. -->
  <profiles>
    <profile>
      <id>all-tests</id>
      <activation><property><name>!quickstart</name></property></activation>
      <dependencies>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-archive</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-rocketmq-5.5.0</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-rocketmq-5.4.0</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-rocketmq-5.3.3</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-rocketmq-5.3.0</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-rocketmq-5.1.4</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-rocketmq-4.9.7</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>proxy</id>
      <activation><property><name>it.features</name></property></activation>
      <dependencies>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-rocketmq-5.5.1-proxy</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-grpc-driver</artifactId><version>${project.version}</version>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>kubernetes</id>
      <properties><it.network>kubernetes</it.network></properties>
      <dependencies>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-image</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-grpc-driver</artifactId><version>${project.version}</version>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>4.3.2</id>
      <activation><property><name>it.ways</name></property></activation>
      <dependencies>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-rocketmq-4.3.2</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <!-- The executions add to one summary, and would add to that of the last build too. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>summary-of-the-last-build</id>
            <phase>pre-integration-test</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/failsafe-reports</directory>
                  <includes><include>failsafe-summary.xml</include></includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- A test named with -Dit.test is in one of the executions only. -->
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <!-- Scenarios wait for much of their time, so several classes run side by side. -->
          <forkCount>${it.forks}</forkCount>
          <!-- They only start processes and watch them; the optimizing compiler would take the cores from those. -->
          <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
          <!-- The longest class is the first one, so that no fork is left alone with it. -->
          <runOrder>alphabetical</runOrder>
          <systemPropertyVariables>
            <it.root>${project.basedir}/..</it.root>
            <it.controller>${it.controller}</it.controller>
            <it.release>${it.release}</it.release>
            <it.patience>${it.patience}</it.patience>
            <it.skipStrace>${it.skipStrace}</it.skipStrace>
            <it.historySeconds>${it.historySeconds}</it.historySeconds>
            <it.report>${project.build.directory}/failover-report.txt</it.report>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration>
              <excludedGroups>network, exclusive</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <!-- Tests that saturate the cores and the disk. A master beside them can miss its heartbeats, and is replaced. -->
            <id>exclusive</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <groups>exclusive</groups>
              <forkCount>1</forkCount>
            </configuration>
          </execution>
          <execution>
            <!-- Tests that pull cables, in a JVM with a network of its own. -->
            <id>network</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <skipITs>${it.skipNetwork}</skipITs>
              <groups>network</groups>
              <includes combine.self="override"><include>${it.networkIncludes}</include></includes>
              <jvm>${project.basedir}/src/test/${it.network}/bin/java</jvm>
              <environmentVariables>
                <IT_JAVA_HOME>${java.home}</IT_JAVA_HOME>
              </environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
