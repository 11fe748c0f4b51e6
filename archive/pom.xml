<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mqcontroller</groupId>
    <artifactId>mqcontroller</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>mqcontroller-archive</artifactId>
  <packaging>pom</packaging>
  <name>archive</name>
  <description>What is released: the daemon, and the agent for brokers.</description>

  <dependencies>
    <!-- Only the order of the build: the archive is made of what these have laid out in their own folders. -->
    <dependency>
      <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-server</artifactId>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.mqcontroller</groupId><artifactId>mqcontroller-broker-agent</artifactId>
      <scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <configuration><skip>${archive.skip}</skip></configuration>
        <executions>
          <execution>
            <!-- One after the other, in the phases between "package" and the end of "verify": this, the archive, packages made of it,
                 checksums. -->
            <id>bill-of-materials-and-licences</id>
            <phase>pre-integration-test</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="daemon" location="${project.basedir}/../controller-server/target"/>
                <exec executable="${java.home}/bin/java" failonerror="true">
                  <arg value="${project.basedir}/src/contents/ArchiveContents.java"/>
                  <arg value="${daemon}/bom.xml"/>
                  <arg value="${project.build.directory}/contents"/>
                  <arg value="${daemon}/lib"/>
                  <arg value="${daemon}/dist"/>
                  <arg value="${project.basedir}/src/contents/uPlot.properties"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>checksums</id>
            <phase>verify</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <!-- As "sha512sum -c" reads them. -->
                <checksum algorithm="SHA-512" fileext=".sha512" format="MD5SUM" forceoverwrite="true">
                  <fileset dir="${project.build.directory}" includes="mqcontroller-*.tar.gz,mqcontroller-*.deb"/>
                </checksum>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>integration-test</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <skipAssembly>${archive.skip}</skipAssembly>
              <finalName>mqcontroller-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <descriptors><descriptor>src/assembly/archive.xml</descriptor></descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>deb</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <!-- What Debian wants otherwise than the archive has it. -->
                <id>debian-files</id>
                <phase>integration-test</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <property name="pages" location="${project.basedir}/../controller-server/target/pages"/>
                    <property name="debian" location="${project.build.directory}/debian"/>
                    <delete dir="${debian}"/>
                    <copy todir="${debian}/man"><fileset dir="${pages}/man"/></copy>
                    <copy file="${pages}/completions/mqctl" tofile="${debian}/completion">
                      <filterchain><headfilter lines="-1" skip="1"/></filterchain>
                    </copy>
                    <property name="ant.tstamp.now.iso" value="${project.build.outputTimestamp}"/>
                    <tstamp>
                      <format property="date" pattern="EEE, dd MMM yyyy HH:mm:ss Z" locale="en,US" timezone="UTC"/>
                    </tstamp>
                    <copy file="${project.basedir}/src/deb/changelog" todir="${debian}">
                      <filterset><filter token="version" value="${project.version}"/><filter token="date" value="${date}"/></filterset>
                      <filterchain><replacestring from="-SNAPSHOT" to="~SNAPSHOT"/></filterchain>
                    </copy>
                    <apply executable="gzip" parallel="true" failonerror="true">
                      <arg value="-9n"/>
                      <fileset dir="${debian}" includes="changelog,man/**"/>
                    </apply>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.vafer</groupId>
            <artifactId>jdeb</artifactId>
            <executions>
              <execution>
                <id>debian-package</id>
                <phase>post-integration-test</phase>
                <goals><goal>jdeb</goal></goals>
                <configuration>
                  <skipPOMs>false</skipPOMs>
                  <name>mqcontroller</name>
                  <controlDir>${project.basedir}/src/deb/control</controlDir>
                  <deb>${project.build.directory}/mqcontroller-${project.version}.deb</deb>
                  <attach>false</attach>
                  <dataSet>
                    <data>
                      <type>archive</type>
                      <src>${project.build.directory}/mqcontroller-${project.version}.tar.gz</src>
                      <excludes>**/*-musl.so</excludes>
                      <mapper><type>perm</type><prefix>/opt/mqcontroller</prefix><strip>1</strip></mapper>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${project.basedir}/src/deb/controller.conf</src>
                      <dst>/etc/mqcontroller/controller.conf</dst>
                      <conffile>true</conffile>
                    </data>
                    <data>
                      <type>directory</type>
                      <src>${project.basedir}/../conf/systemd</src>
                      <includes>mqcontroller*</includes>
                      <mapper><type>perm</type><prefix>/lib/systemd/system</prefix></mapper>
                    </data>
                    <data>
                      <type>directory</type>
                      <src>${project.build.directory}/debian/man</src>
                      <mapper><type>perm</type><prefix>/usr/share/man</prefix></mapper>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${project.build.directory}/debian/completion</src>
                      <dst>/usr/share/bash-completion/completions/mqctl</dst>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${project.basedir}/src/deb/copyright</src>
                      <dst>/usr/share/doc/mqcontroller/copyright</dst>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${project.build.directory}/debian/changelog.gz</src>
                      <dst>/usr/share/doc/mqcontroller/changelog.gz</dst>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${project.basedir}/src/deb/lintian-overrides</src>
                      <dst>/usr/share/lintian/overrides/mqcontroller</dst>
                    </data>
                    <data>
                      <type>link</type>
                      <linkName>/usr/bin/mqctl</linkName>
                      <linkTarget>/opt/mqcontroller/bin/mqctl</linkTarget>
                      <symlink>true</symlink>
                    </data>
                  </dataSet>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
