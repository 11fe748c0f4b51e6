<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mqcontroller</groupId>
    <artifactId>mqcontroller</artifactId>
    <version>0.8.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>mqcontroller-image</artifactId>
  <!-- It has no classes, but Jib passes over modules with the packaging "pom". -->
  <packaging>jar</packaging>
  <name>archive/image</name>
  <description>The container images for controllers and for brokers. They need no container engine and no other image.</description>

  <properties>
    <image.folder>${project.build.directory}/image</image.folder>
    <image.architecture>amd64</image.architecture>
    <!-- There is no jar. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <!-- Only the order of the build: the images are made of the archive, and of the RocketMQ jars that the tests run. -->
    <dependency>
      <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-archive</artifactId><version>${project.version}</version><type>pom</type>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-it-rocketmq-5.5.1-proxy</artifactId><version>${project.version}</version><type>pom</type>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>default-jar</id><phase>none</phase></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>root-folder</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <!-- The tag has no -SNAPSHOT, as in conf. -->
                <loadresource property="image.tag">
                  <string value="${project.version}"/>
                  <filterchain><tokenfilter><replacestring from="-SNAPSHOT" to=""/></tokenfilter></filterchain>
                </loadresource>
                <!-- Jib wants a folder for classes, if only an empty one. -->
                <mkdir dir="${project.build.outputDirectory}"/>
                <exec executable="${project.basedir}/src/lay-out" failonerror="true">
                  <arg value="${project.basedir}/../target/mqcontroller-${project.version}.tar.gz"/>
                  <arg value="${java.home}"/>
                  <arg value="${image.folder}"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <configuration>
          <from>
            <image>scratch</image>
            <platforms><platform><os>linux</os><architecture>${image.architecture}</architecture></platform></platforms>
          </from>
          <extraDirectories>
            <!-- What changes seldom comes first, so that a new version brings only the last layer. -->
            <paths>
              <path><from>${image.folder}/system</from></path>
              <path><from>${image.folder}/java</from></path>
              <path><from>${image.folder}/libraries</from></path>
              <path><from>${image.folder}/mqcontroller</from></path>
            </paths>
            <permissions>
              <permission><file>/bin/*</file><mode>755</mode></permission>
              <permission><file>/usr/bin/*</file><mode>755</mode></permission>
              <permission><file>/**/ld-linux*</file><mode>755</mode></permission>
              <permission><file>/opt/java/bin/*</file><mode>755</mode></permission>
              <permission><file>/opt/java/lib/j*</file><mode>755</mode></permission>
              <permission><file>/opt/mqcontroller/bin/*</file><mode>755</mode></permission>
              <permission><file>/opt/rocketmq/bin/*</file><mode>755</mode></permission>
              <permission><file>/entrypoint</file><mode>755</mode></permission>
              <!-- For whichever user the container has. -->
              <permission><file>/tmp</file><mode>777</mode></permission>
              <permission><file>/var/lib/mqcontroller</file><mode>777</mode></permission>
            </permissions>
          </extraDirectories>
          <container>
            <user>10001:10001</user>
            <!-- "sh mqcontroller -c FILE" works as in the images of RocketMQ. -->
            <workingDirectory>/opt/mqcontroller/bin</workingDirectory>
            <volumes><volume>/var/lib/mqcontroller</volume></volumes>
            <environment>
              <HOME>/var/lib/mqcontroller</HOME>
              <JAVA_HOME>/opt/java</JAVA_HOME>
              <LANG>C.UTF-8</LANG>
              <MQCTL_CACHE>none</MQCTL_CACHE>
              <MQCONTROLLER_CACHE>none</MQCONTROLLER_CACHE>
              <MQCTL_ENDPOINTS>127.0.0.1:9877</MQCTL_ENDPOINTS>
              <PATH>/opt/mqcontroller/bin:/opt/java/bin:/usr/bin:/bin</PATH>
            </environment>
            <labels>
              <org.opencontainers.image.version>${project.version}</org.opencontainers.image.version>
              <org.opencontainers.image.created>${project.build.outputTimestamp}</org.opencontainers.image.created>
              <org.opencontainers.image.licenses>Apache-2.0</org.opencontainers.image.licenses>
            </labels>
            <creationTime>${project.build.outputTimestamp}</creationTime>
            <filesModificationTime>${project.build.outputTimestamp}</filesModificationTime>
          </container>
        </configuration>
        <executions>
          <execution>
            <id>image</id>
            <phase>package</phase>
            <goals><goal>buildTar</goal></goals>
            <configuration>
              <to><image>mqcontroller:${image.tag}</image></to>
              <outputPaths><tar>${project.build.directory}/mqcontroller-${project.version}-image.tar</tar></outputPaths>
              <container>
                <entrypoint><entry>/entrypoint</entry></entrypoint>
                <ports><port>9877</port><port>9880</port></ports>
                <labels>
                  <org.opencontainers.image.title>mqcontroller</org.opencontainers.image.title>
                  <org.opencontainers.image.description>Controller for RocketMQ broker groups</org.opencontainers.image.description>
                </labels>
              </container>
            </configuration>
          </execution>
          <execution>
            <id>broker-image</id>
            <phase>package</phase>
            <goals><goal>buildTar</goal></goals>
            <configuration>
              <to><image>mqcontroller-broker:${image.tag}</image></to>
              <outputPaths><tar>${project.build.directory}/mqcontroller-broker-${project.version}-image.tar</tar></outputPaths>
              <extraDirectories>
                <paths combine.children="append">
                  <path>
                    <from>${project.basedir}/../../integration-tests/rocketmq/5.5.1-proxy/target/lib</from>
                    <into>/opt/rocketmq/lib</into>
                  </path>
                  <path>
                    <from>${project.basedir}/../../integration-tests/rocketmq/5.5.1-proxy/target/contents</from>
                    <into>/opt/rocketmq</into>
                  </path>
                  <path><from>${project.basedir}/src/broker</from><into>/opt/rocketmq</into></path>
                </paths>
              </extraDirectories>
              <container>
                <entrypoint><entry>/usr/bin/env</entry></entrypoint>
                <args><arg>broker-init</arg></args>
                <ports><port>10911</port><port>10912</port></ports>
                <environment>
                  <ROCKETMQ_HOME>/opt/rocketmq</ROCKETMQ_HOME>
                  <JAVA_OPT>-Duser.home=/var/lib/mqcontroller -Drmq.logback.configurationFile=/opt/rocketmq/conf/logback.xml</JAVA_OPT>
                  <PATH>/opt/mqcontroller/bin:/opt/rocketmq/bin:/opt/java/bin:/usr/bin:/bin</PATH>
                </environment>
                <labels>
                  <org.opencontainers.image.title>mqcontroller-broker</org.opencontainers.image.title>
                  <org.opencontainers.image.description>Apache RocketMQ with mqcontroller's agent</org.opencontainers.image.description>
                </labels>
              </container>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>arm</id>
      <activation><os><arch>aarch64</arch></os></activation>
      <properties><image.architecture>arm64</image.architecture></properties>
    </profile>
  </profiles>
</project>
