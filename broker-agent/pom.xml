<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mqcontroller</groupId>
    <artifactId>mqcontroller</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>mqcontroller-broker-agent</artifactId>
  <name>broker-agent</name>
  <description>Lives inside a broker: carries out role changes, keeps the SyncStateSet right, fences the broker when it must.</description>

  <properties>
    <!-- The oldest release that the agent runs in: what this one does not have, or keeps to itself, does not compile. -->
    <rocketmq.version>5.3.0</rocketmq.version>
  </properties>

  <dependencies>
    <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-proto</artifactId></dependency>

    <!-- Apache's broker, to compile against; the broker that runs brings its own. Without what they depend on, which
         would come into the versions of our own libraries. Netty and RocksDB are ours here: a few signatures name their
         types, and those are the same in the broker's versions. -->
    <dependency>
      <groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-broker</artifactId><version>${rocketmq.version}</version>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-store</artifactId><version>${rocketmq.version}</version>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-remoting</artifactId><version>${rocketmq.version}</version>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-common</artifactId><version>${rocketmq.version}</version>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-auth</artifactId><version>${rocketmq.version}</version>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-client</artifactId><version>${rocketmq.version}</version>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.github.aliyunmq</groupId><artifactId>rocketmq-slf4j-api</artifactId><version>1.0.1</version>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.github.aliyunmq</groupId><artifactId>rocketmq-logback-classic</artifactId><version>1.0.1</version>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.alibaba.fastjson2</groupId><artifactId>fastjson2</artifactId><version>2.0.43</version><scope>provided</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-resolver</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><scope>provided</scope></dependency>

    <!-- The simulation runs agents against the real controller and the real Raft. -->
    <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-raft</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-raft</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-aged-store</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <!-- In the signatures of the store's interfaces. -->
    <dependency>
      <groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>1.29.0</version>
      <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Apache's replication needs it, and its pop revival returns one of its types. -->
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>3.20.0</version><scope>provided</scope></dependency>
    <!-- Its epoch file needs it. -->
    <dependency><groupId>commons-collections</groupId><artifactId>commons-collections</artifactId><version>3.2.2</version><scope>test</scope></dependency>
    <!-- Its files of logs need it. -->
    <dependency>
      <groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>32.1.3-jre</version>
      <scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Need all of Apache's libraries: the integration tests run them, with each release. -->
          <excludedGroups>stores</excludedGroups>
          <systemPropertyVariables>
            <logback.configurationFile>logback-agent-tests.xml</logback.configurationFile>
            <rmq.logback.configurationFile>companion.logback.xml</rmq.logback.configurationFile>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>enforce</id>
            <configuration>
              <rules combine.self="override">
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <dependencyConvergence/>
                <bannedDependencies>
                  <searchTransitive>true</searchTransitive>
                  <excludes><exclude>org.apache.rocketmq:*</exclude></excludes>
                  <!-- Compiled against, never brought along: this jar lives beside those of a broker that runs already. -->
                  <includes><include>org.apache.rocketmq:*:*:jar:provided</include></includes>
                  <message>Apache RocketMQ is here to compile against only.</message>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.self="override">
            <!-- classfile: Apache's classes carry annotations whose jars are left out. -->
            <arg>-Xlint:all,-processing,-serial,-classfile</arg>
            <arg>-Werror</arg>
            <arg>-XDstringConcat=inline</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>${error.prone}</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <!-- The jar that goes into a broker: ours, and its libraries under other names, for the broker may have its own. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/agent/mqcontroller-broker-agent.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <!-- Keeps only the used classes of Commons IO and Text. The classes that a filter includes all stay. -->
              <minimizeJar>true</minimizeJar>
              <artifactSet>
                <includes>
                  <include>io.mqcontroller:mqcontroller-proto</include>
                  <include>com.google.protobuf:protobuf-java</include>
                  <include>commons-io:commons-io</include>
                  <include>org.apache.commons:commons-text</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>io.mqcontroller:mqcontroller-proto</artifact>
                  <includes><include>io/mqcontroller/shared/**</include><include>io/mqcontroller/proto/controller/**</include><include>io/mqcontroller/proto/release/**</include><include>io/mqcontroller/proto/frame/SecretProof.class</include><include>io/mqcontroller/proto/frame/FrameFormat.class</include><include>io/mqcontroller/proto/frame/FrameException.class</include></includes>
                </filter>
                <filter>
                  <artifact>com.google.protobuf:protobuf-java</artifact>
                  <includes><include>com/google/protobuf/**</include></includes>
                  <excludes><exclude>**/*.proto</exclude></excludes>
                </filter>
                <filter>
                  <artifact>commons-io:commons-io</artifact>
                  <excludes><exclude>META-INF/**</exclude></excludes>
                </filter>
                <filter>
                  <artifact>org.apache.commons:commons-text</artifact>
                  <excludes><exclude>META-INF/**</exclude></excludes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <pattern>com.google.protobuf</pattern>
                  <shadedPattern>io.mqcontroller.agent.shaded.protobuf</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.commons.io</pattern>
                  <shadedPattern>io.mqcontroller.agent.shaded.commonsio</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.commons.text</pattern>
                  <shadedPattern>io.mqcontroller.agent.shaded.commonstext</shadedPattern>
                </relocation>
              </relocations>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Runs after the shading, and lets a slave link its lambdas before a failover needs them. -->
            <id>extract-call-sites</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <java classname="io.mqcontroller.agent.boot.warmup.CallSites" classpath="${project.build.outputDirectory}" fork="true" failonerror="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg value="${project.build.directory}/agent/mqcontroller-broker-agent.jar"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
