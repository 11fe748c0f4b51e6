<?xml version="1.0" encoding="UTF-8"?>
<!-- mqcontroller-VERSION.tar.gz: everything that a Linux machine with a JDK or JRE 17 needs,
     and for brokers with the agent an installation of RocketMQ. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats><format>tar.gz</format></formats>
  <fileSets>
    <!-- Directories without an entry of their own would get their mode from the umask of the user who unpacks them. -->
    <fileSet>
      <directory>${project.basedir}/src</directory>
      <outputDirectory>bin</outputDirectory>
      <excludes><exclude>*/**</exclude></excludes>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/src</directory>
      <outputDirectory>agent</outputDirectory>
      <excludes><exclude>*/**</exclude></excludes>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../bin</directory>
      <outputDirectory>bin</outputDirectory>
      <includes>
        <include>mqcontroller</include>
        <include>mqbroker</include>
        <include>mqctl</include>
        <include>mqnamesrv</include>
        <include>mqshutdown</include>
      </includes>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <!-- Read by the others, not run. -->
      <directory>${project.basedir}/../bin</directory>
      <outputDirectory>bin</outputDirectory>
      <includes><include>find-java</include><include>share-classes</include><include>dns-cache.security</include></includes>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../conf</directory>
      <outputDirectory>conf</outputDirectory>
      <!-- Links, which not every unpacker restores. The archive has copies of their targets. -->
      <excludes><exclude>helm/rocketmq/charts/**</exclude><exclude>helm/rocketmq/files/**</exclude><exclude>**/__pycache__/**</exclude></excludes>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../conf/helm</directory>
      <outputDirectory>conf/helm/rocketmq/charts</outputDirectory>
      <includes><include>mqcontroller/**</include></includes>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../conf/prometheus</directory>
      <outputDirectory>conf/helm/rocketmq/files</outputDirectory>
      <includes><include>rules.yml</include></includes>
    </fileSet>
    <fileSet>
      <!-- Made by the build from the command line itself: its manual, and its completion for bash and zsh. -->
      <directory>${project.basedir}/../controller-server/target/pages</directory>
      <outputDirectory>share</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../docs</directory>
      <outputDirectory>docs</outputDirectory>
      <!-- Pages for those who change the sources, and link to them. -->
      <excludes>
        <exclude>design/architecture.md</exclude>
        <exclude>design/invariants.md</exclude>
        <exclude>design/testing.md</exclude>
        <!-- Only the README of the sources shows these. -->
        <exclude>images/**</exclude>
      </excludes>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/..</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>CHANGELOG.md</include>
        <include>LICENSE</include>
        <include>NOTICE</include>
        <include>THIRD-PARTY.md</include>
      </includes>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/contents</directory>
      <outputDirectory>.</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../controller-server/target/lib</directory>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
      <excludes><exclude>rocksdbjni-*.jar</exclude><exclude>native/.markers/**</exclude></excludes>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../controller-server/target/dist</directory>
      <outputDirectory>lib</outputDirectory>
    </fileSet>
  </fileSets>
  <files>
    <file>
      <source>${project.basedir}/src/README.md</source>
      <outputDirectory>.</outputDirectory>
    </file>
    <file>
      <source>${project.basedir}/../controller-server/target/mqcontroller-server-${project.version}.jar</source>
      <outputDirectory>lib</outputDirectory>
    </file>
    <file>
      <source>${project.basedir}/../broker-agent/target/agent/mqcontroller-broker-agent.jar</source>
      <outputDirectory>agent</outputDirectory>
    </file>
  </files>
</assembly>
