<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- No parent on purpose: the versions that our parent pins would replace those that Apache ships, and a broker with
       another netty is no unmodified broker. -->
  <groupId>io.mqcontroller</groupId>
  <artifactId>mqcontroller-it-rocketmq</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>
  <name>integration-tests/rocketmq</name>
  <description>Apache RocketMQ, one release a folder, laid out as target/lib: its programs run as processes of their own.</description>

  <modules>
    <module>5.5.1</module>
    <module>client-driver</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>
    <!-- A test that is named with -Dtest is in another module. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <jspecify.version>1.0.1</jspecify.version>
    <!-- As in the parent of the other modules, where the reasons stand. -->
    <errorprone.options>-Xplugin:ErrorProne -XepExcludedPaths:.*/target/generated-sources/.* -Xep:FutureReturnValueIgnored:OFF -Xep:OperatorPrecedence:OFF -Xep:BadImport:OFF -Xep:MissingSummary:OFF -Xep:JdkObsolete:OFF -Xep:ImmutableEnumChecker:OFF -Xep:StringSplitter:OFF -Xep:AnnotateFormatMethod:OFF -Xep:ArrayRecordComponent:OFF -Xep:EnumOrdinal:OFF -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:ReferenceEquality:OFF -Xep:UnnecessaryLambda:OFF -Xep:AddressSelection:OFF -Xep:StringConcatToTextBlock:OFF -Xep:IfChainToSwitch:OFF -Xep:InlineFormatString:OFF -Xep:MixedMutabilityReturnType:OFF -XepOpt:NullAway:OnlyNullMarked=true -Xep:RequireExplicitNullMarking:OFF</errorprone.options>
    <!-- The linters take most of a build's time, so they run only with -Plint. The compiler's own warnings are always errors. -->
    <error.prone>-proc:none</error.prone>
    <spotless.check.skip>true</spotless.check.skip>
  </properties>

  <profiles>
    <profile>
      <id>lint</id>
      <properties>
        <error.prone>${errorprone.options}</error.prone>
        <spotless.check.skip>false</spotless.check.skip>
      </properties>
    </profile>
    <!-- The following are laid out only on request. -->
    <profile>
      <!-- The default suite needs no older release. "mvn -DskipTests package" builds everything, for the launchers and benchmarks. -->
      <id>extended</id>
      <activation><property><name>skipTests</name></property></activation>
      <modules>
        <module>5.5.0</module>
        <module>5.4.0</module>
        <module>5.3.3</module>
        <module>5.3.0</module>
        <module>5.1.4</module>
        <module>4.9.7</module>
      </modules>
    </profile>
    <profile>
      <id>proxy</id>
      <modules><module>5.5.1-proxy</module><module>grpc-driver</module></modules>
    </profile>
    <profile>
      <id>image</id>
      <modules><module>5.5.1-proxy</module></modules>
    </profile>
    <profile>
      <id>kubernetes</id>
      <modules><module>5.5.1-proxy</module><module>grpc-driver</module></modules>
    </profile>
    <profile>
      <id>nightly</id>
      <modules><module>4.3.2</module></modules>
    </profile>
    <profile>
      <!-- A nightly shard may need any release. It runs no unit tests. -->
      <id>shard</id>
      <activation><property><name>shard</name></property></activation>
      <properties><surefire.includes>None</surefire.includes></properties>
      <modules>
        <module>5.5.0</module>
        <module>5.4.0</module>
        <module>5.3.3</module>
        <module>5.3.0</module>
        <module>5.1.4</module>
        <module>4.9.7</module>
        <module>4.3.2</module>
        <module>5.5.1-proxy</module>
        <module>grpc-driver</module>
      </modules>
    </profile>
    <profile>
      <id>examples</id>
      <activation><property><name>shard</name><value>examples</value></property></activation>
      <modules>
        <module>../../examples/java</module>
        <module>../../examples/spring-boot</module>
        <module>../../examples/lint-pom.xml</module>
      </modules>
    </profile>
  </profiles>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial</arg>
              <arg>-Werror</arg>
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
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <executions>
            <execution>
              <id>lay-out</id>
              <phase>package</phase>
              <goals><goal>copy-dependencies</goal></goals>
              <configuration>
                <outputDirectory>${project.build.directory}/lib</outputDirectory>
                <includeScope>runtime</includeScope>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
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
</project>
