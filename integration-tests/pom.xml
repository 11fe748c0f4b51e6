<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mqcontroller</groupId>
    <artifactId>mqcontroller</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>mqcontroller-integration-tests</artifactId>
  <name>integration-tests</name>
  <description>Real processes: controllers, name server, Apache's brokers and clients; faults; checkers.</description>

  <properties>
    <surefire.reportNameSuffix/>
    <!-- OURS, APACHE_DLEDGER or APACHE_JRAFT: whose controllers the scenarios run against. -->
    <it.controller>OURS</it.controller>
    <!-- Release of the brokers and name servers, where a test does not name one: 5.3.0, 5.3.3, 5.4.0, 5.5.0 or 5.5.1. -->
    <it.release>5.5.1</it.release>
    <!-- The directory of the class-data archives; empty for none. -->
    <it.classArchives/>
  </properties>

  <dependencies>
    <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-aged-store</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <!-- Runs tests in processes that have the libraries of one RocketMQ release. -->
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId><scope>test</scope></dependency>
    <!-- Drives the console in Debian's Chromium. Selenium Manager would download browsers and send statistics. -->
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-manager</artifactId></exclusion></exclusions>
    </dependency>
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

  <!-- The order of the build again, for what is not always laid out. A shard (-Dshard=PACKAGE) may need all of it. -->
  <profiles>
    <profile>
      <id>all-tests</id>
      <activation><property><name>!quickstart</name></property></activation>
      <dependencies>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-archive</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>extended</id>
      <activation><property><name>shard</name></property></activation>
      <dependencies>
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
      <activation><property><name>shard</name></property></activation>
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
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <!-- It would start another cluster for no test, and delete the logs of the first. -->
              <execution><id>exclusive</id><phase>none</phase></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>nightly</id>
      <activation><property><name>shard</name></property></activation>
      <dependencies>
        <dependency>
          <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-rocketmq-4.3.2</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Pays off from about ten clusters on. -->
      <id>class-archives</id>
      <activation><property><name>shard</name></property></activation>
      <properties><it.classArchives>${project.build.directory}/class-archives</it.classArchives></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <phase>pre-integration-test</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <java classname="io.mqcontroller.it.suite.ClassArchiveTraining" classpathref="maven.test.classpath" fork="true"
                          failonerror="true" timeout="900000">
                      <jvmarg line="${test.jvm}"/>
                      <sysproperty key="it.root" value="${project.basedir}/.."/>
                      <sysproperty key="it.classArchives" value="${it.classArchives}"/>
                    </java>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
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
          <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${test.nativeAccess} @{coverage.agent}</argLine>
          <jvm>${it.java}</jvm>
          <environmentVariables>
            <IT_JAVA_HOME>${java.home}</IT_JAVA_HOME>
          </environmentVariables>
          <runOrder>alphabetical</runOrder>
          <systemPropertyVariables>
            <it.root>${project.basedir}/..</it.root>
            <it.controller>${it.controller}</it.controller>
            <it.release>${it.release}</it.release>
            <it.classArchives>${it.classArchives}</it.classArchives>
            <it.report>${project.build.directory}/failover-report.txt</it.report>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration>
              <excludedGroups>exclusive</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <!-- Tests that depend on the product's default timeouts, or that saturate the machine, run alone. -->
            <id>exclusive</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <groups>(${it.tags}) &amp; (${it.only}) &amp; exclusive</groups>
              <!-- A class with tests in both executions would overwrite its first report and output. -->
              <reportNameSuffix>exclusive-${surefire.reportNameSuffix}</reportNameSuffix>
              <forkCount>1</forkCount>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
