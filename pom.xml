<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.mqcontroller</groupId>
  <artifactId>mqcontroller</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>
  <name>mqcontroller</name>
  <description>A controller for RocketMQ broker groups: its own Raft, fast failover, nothing lost.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>proto</module>
    <module>raft</module>
    <module>controller-server</module>
    <module>integration-tests/aged-store</module>
    <module>broker-agent</module>
    <module>spec</module>
    <module>archive</module>
    <module>integration-tests/rocketmq</module>
    <module>integration-tests</module>
    <module>integration-tests/quickstart</module>
    <module>benchmarks</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Fixed, so that the same sources give the same bytes. -->
    <project.build.outputTimestamp>2026-12-29T00:00:00Z</project.build.outputTimestamp>

    <netty.version>4.2.22.Final</netty.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <protobuf.version>4.37.1</protobuf.version>
    <micrometer.version>1.18.1</micrometer.version>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <jackson.version>3.3.1</jackson.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-text.version>1.15.0</commons-text.version>
    <pcollections.version>6.0.0</pcollections.version>
    <commonmark.version>0.33.0</commonmark.version>
    <jazzer.hooks>false</jazzer.hooks>
    <junit.version>6.1.3</junit.version>
    <awaitility.version>4.4.1</awaitility.version>
    <selenium.version>4.55.0</selenium.version>
    <archunit.version>1.5.1</archunit.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>

    <!-- Long runs are asked for by name: -Dseeds=20000 -->
    <seeds/>
    <seed/>
    <firstSeed/>
    <!-- The suite: JUnit tag expressions for unit tests and for *IT classes. The profiles select the other suites. -->
    <test.tags>!extended &amp; !nightly</test.tags>
    <it.tags>basic</it.tags>
    <it.includes>*IT</it.includes>
    <!-- Narrows the *IT classes of a suite: -Dit.only='!network' -->
    <it.only>any() | none()</it.only>
    <!-- How many *IT classes run at a time. A cluster needs about one core. -->
    <it.forks>2</it.forks>
    <it.java>${java.home}/bin/java</it.java>
    <it.isolatedJava>${project.basedir}/src/test/network/bin/java</it.isolatedJava>
    <!-- A test that exceeds its timeout fails with a thread dump and its logs. A fork that exceeds its own is killed. -->
    <test.timeout>15m</test.timeout>
    <test.forkTimeoutSeconds>3600</test.forkTimeoutSeconds>
    <!-- What a test prints goes to target/*-reports/CLASS-output.txt. The scripts in .ci show that of a failed test. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <coverage.agent/>
    <!-- The archive and its bill of materials would take a tenth of the default suite's budget. Builds without tests make them. -->
    <archive.skip>true</archive.skip>
    <!-- In runs of seconds the optimizing compiler takes more CPU time than it saves. Long runs are faster with -Dtest.jvm= -->
    <test.jvm>-XX:TieredStopAtLevel=1 -XX:+UseParallelGC</test.jvm>
    <!-- As in bin/find-java. -->
    <test.nativeAccess>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.nativeAccess>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <jspecify.version>1.0.1</jspecify.version>
    <!-- Error Prone's findings are errors. Each disabled check follows its reason. integration-tests/rocketmq/pom.xml has a copy. -->
    <errorprone.options>
      -Xplugin:ErrorProne
      -XepExcludedPaths:.*/target/generated-sources/.*
      <!-- NullAway checks only the classes and packages that are @NullMarked. -->
      -XepOpt:NullAway:OnlyNullMarked=true
      -Xep:RequireExplicitNullMarking:OFF
      <!-- The futures of Netty's writes need no listener. -->
      -Xep:FutureReturnValueIgnored:OFF
      <!-- Matters of style: brackets, summaries, imports, switches, lambdas and strings. -->
      -Xep:OperatorPrecedence:OFF
      -Xep:MissingSummary:OFF
      -Xep:BadImport:OFF
      -Xep:StatementSwitchToExpressionSwitch:OFF
      -Xep:IfChainToSwitch:OFF
      -Xep:UnnecessaryLambda:OFF
      -Xep:StringConcatToTextBlock:OFF
      -Xep:InlineFormatString:OFF
      <!-- Many types name SortedSet and SortedMap. -->
      -Xep:JdkObsolete:OFF
      <!-- Immutable states are compared by identity. -->
      -Xep:ReferenceEquality:OFF
      <!-- Enums serve as indexes, and hold lambdas. -->
      -Xep:EnumOrdinal:OFF
      -Xep:ImmutableEnumChecker:OFF
      <!-- The records that hold arrays are never compared. -->
      -Xep:ArrayRecordComponent:OFF
      <!-- Splitting a line is meant to drop empty words at its end. -->
      -Xep:StringSplitter:OFF
      <!-- The addresses are literals. -->
      -Xep:AddressSelection:OFF
      <!-- Callers only read such results. -->
      -Xep:MixedMutabilityReturnType:OFF
      <!-- It needs a library of annotations. -->
      -Xep:AnnotateFormatMethod:OFF
    </errorprone.options>
    <!-- The linters take most of a build's time, so they run only with -Plint. The compiler's own warnings are always errors. -->
    <error.prone>-proc:none</error.prone>
    <spotless.check.skip>true</spotless.check.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-proto</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-raft</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-broker-agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-aged-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli-codegen</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-heading-anchor</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId><version>${commons-text.version}</version></dependency>
      <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><version>${pcollections.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>0.30.0</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>io.github.git-commit-id</groupId><artifactId>git-commit-id-maven-plugin</artifactId><version>10.1.1</version></plugin>
        <plugin><groupId>org.asciidoctor</groupId><artifactId>asciidoctor-maven-plugin</artifactId><version>3.3.0</version></plugin>
        <plugin><groupId>org.vafer</groupId><artifactId>jdeb</artifactId><version>1.15</version></plugin>
        <plugin><groupId>com.google.cloud.tools</groupId><artifactId>jib-maven-plugin</artifactId><version>3.5.4</version></plugin>
        <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version></plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial</arg>
              <arg>-Werror</arg>
              <!-- By default the JVM links each concatenation at its first use, which is often during a failover. -->
              <arg>-XDstringConcat=inline</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>${error.prone}</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
              <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
            <forkCount>2</forkCount>
            <forkedProcessTimeoutInSeconds>${test.forkTimeoutSeconds}</forkedProcessTimeoutInSeconds>
            <argLine>${test.jvm} ${test.nativeAccess} @{coverage.agent}</argLine>
            <groups>${test.tags}</groups>
            <systemPropertyVariables>
              <junit.jupiter.execution.timeout.default>${test.timeout}</junit.jupiter.execution.timeout.default>
              <junit.jupiter.execution.timeout.threaddump.enabled>true</junit.jupiter.execution.timeout.threaddump.enabled>
              <!-- Fuzzing alone needs Jazzer's instruments, which all other tests would get too: -Djazzer.hooks=true. -->
              <jazzer.hooks>${jazzer.hooks}</jazzer.hooks>
              <seeds>${seeds}</seeds>
              <seed>${seed}</seed>
              <firstSeed>${firstSeed}</firstSeed>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
            <argLine>${test.nativeAccess}</argLine>
            <includes><include>${it.includes}</include></includes>
            <groups>(${it.tags}) &amp; (${it.only})</groups>
            <forkedProcessTimeoutInSeconds>${test.forkTimeoutSeconds}</forkedProcessTimeoutInSeconds>
            <systemPropertyVariables>
              <junit.jupiter.execution.timeout.default>${test.timeout}</junit.jupiter.execution.timeout.default>
              <junit.jupiter.execution.timeout.threaddump.enabled>true</junit.jupiter.execution.timeout.threaddump.enabled>
            </systemPropertyVariables>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <!-- The launchers and the archive find jars by wildcards, which would match those of another version too. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>other-versions</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes><include>mqcontroller-*</include><include>lib/*.jar</include><include>dist/*.jar</include></includes>
                  <excludes><exclude>*-${project.version}*</exclude></excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>enforce</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <dependencyConvergence/>
                <bannedDependencies>
                  <searchTransitive>true</searchTransitive>
                  <excludes><exclude>org.apache.rocketmq:*</exclude></excludes>
                  <message>No Apache RocketMQ jar on the daemon's class path: tests start Apache's programs as processes of their own.</message>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat>
            <removeUnusedImports/>
            <trimTrailingWhitespace/>
            <endWithNewline/>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>formatting</id>
            <phase>validate</phase>
            <goals><goal>check</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>lint</id>
      <properties>
        <error.prone>${errorprone.options}</error.prone>
        <spotless.check.skip>false</spotless.check.skip>
      </properties>
    </profile>
    <profile>
      <id>without-running-tests</id>
      <activation><property><name>skipTests</name></property></activation>
      <properties>
        <archive.skip>false</archive.skip>
        <!-- Failsafe ignores skipTests. -->
        <skipITs>${skipTests}</skipITs>
      </properties>
    </profile>
    <profile>
      <id>without-compiling-tests</id>
      <activation><property><name>maven.test.skip</name></property></activation>
      <properties><archive.skip>false</archive.skip></properties>
    </profile>
    <profile>
      <!-- The tests that .ci/run adds to the default suite: they need root, other programs, or more time. -->
      <id>extended</id>
      <properties>
        <archive.skip>false</archive.skip>
        <test.tags>extended &amp; !nightly</test.tags>
        <it.tags>extended &amp; !basic</it.tags>
        <it.java>${it.isolatedJava}</it.java>
      </properties>
    </profile>
    <profile>
      <!-- The nightly shard "modules": the unit tests of all modules, and Raft's process tests. -->
      <id>nightly</id>
      <properties>
        <test.tags>nightly</test.tags>
        <it.tags>!extended &amp; !basic</it.tags>
        <it.includes>io/mqcontroller/raft/**/*IT</it.includes>
        <test.timeout>45m</test.timeout>
      </properties>
    </profile>
    <profile>
      <!-- The nightly tests of one package of scenarios: -Dshard=failover -->
      <id>shard</id>
      <activation><property><name>shard</name></property></activation>
      <properties>
        <archive.skip>false</archive.skip>
        <surefire.includes>None</surefire.includes>
        <it.tags>!extended &amp; !basic</it.tags>
        <it.includes>io/mqcontroller/it/scenario/${shard}/*IT</it.includes>
        <it.java>${it.isolatedJava}</it.java>
        <test.timeout>45m</test.timeout>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <!-- A misspelled shard would pass without a test. -->
                <id>shard-exists</id>
                <inherited>false</inherited>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <requireFilesExist>
                      <files><file>${project.basedir}/integration-tests/src/test/java/io/mqcontroller/it/scenario/${shard}</file></files>
                      <message>The shard "${shard}" is no package of scenarios. Correct its name, or run it with .ci/nightly.</message>
                    </requireFilesExist>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- A test that is named runs whatever its suite, may be a long campaign, and prints to the console. -->
      <id>named-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <test.tags>any() | none()</test.tags>
        <it.tags>any() | none()</it.tags>
        <it.java>${it.isolatedJava}</it.java>
        <test.timeout>24h</test.timeout>
        <test.forkTimeoutSeconds>90000</test.forkTimeoutSeconds>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
      </properties>
    </profile>
    <profile>
      <!-- One data file for all modules, because the agent's simulation also covers the controller and Raft. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <configuration>
              <propertyName>coverage.agent</propertyName>
              <destFile>${maven.multiModuleProjectDirectory}/target/jacoco.exec</destFile>
              <dataFile>${maven.multiModuleProjectDirectory}/target/jacoco.exec</dataFile>
              <includes><include>io/mqcontroller/**</include></includes>
            </configuration>
            <executions>
              <execution><goals><goal>prepare-agent</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The Debian package beside the archive. -->
      <id>deb</id>
      <properties><archive.skip>false</archive.skip></properties>
    </profile>
    <profile>
      <!-- The container images beside the archive. -->
      <id>image</id>
      <properties><archive.skip>false</archive.skip></properties>
      <modules><module>archive/image</module></modules>
    </profile>
    <profile>
      <!-- Only the tests on a Kubernetes cluster, which they start themselves. -->
      <id>kubernetes</id>
      <modules><module>archive/image</module></modules>
      <properties>
        <archive.skip>false</archive.skip>
        <test.tags>kubernetes</test.tags>
        <it.includes>*OnKubernetes</it.includes>
        <it.tags>network</it.tags>
        <it.forks>1</it.forks>
        <it.java>${project.basedir}/src/test/kubernetes/bin/java</it.java>
        <test.forkTimeoutSeconds>7200</test.forkTimeoutSeconds>
      </properties>
    </profile>
  </profiles>
</project>
