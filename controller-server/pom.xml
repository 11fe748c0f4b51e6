<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mqcontroller</groupId>
    <artifactId>mqcontroller</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>mqcontroller-server</artifactId>
  <name>controller-server</name>
  <description>The daemon: metadata, liveness, election, the loop, protocols, HTTP, CLI.</description>

  <dependencies>
    <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-raft</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-haproxy</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <!-- Shows the docs on the HTTP port. -->
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-heading-anchor</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <!-- Only the build uses it, for the manual pages. -->
    <dependency><groupId>info.picocli</groupId><artifactId>picocli-codegen</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.mqcontroller</groupId><artifactId>mqcontroller-raft</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <!-- Reads YAML 1.1, as many programs of our users do. -->
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><scope>test</scope></dependency>
  </dependencies>

  <properties>
    <!-- What the daemon needs at run time; bin/mqcontroller puts all of it on the class path. -->
    <lib.folder>${project.build.directory}/lib</lib.folder>
  </properties>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes><include>version.properties</include></includes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <excludes><exclude>version.properties</exclude></excludes>
      </resource>
      <resource>
        <!-- The HTTP port serves them, so that an alarm can link to what to do. -->
        <directory>../docs</directory>
        <targetPath>manual</targetPath>
        <includes><include>**/*.md</include></includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- For version.properties. -->
        <groupId>io.github.git-commit-id</groupId>
        <artifactId>git-commit-id-maven-plugin</artifactId>
        <configuration>
          <failOnNoGitDirectory>false</failOnNoGitDirectory>
          <failOnUnableToExtractRepoInfo>false</failOnUnableToExtractRepoInfo>
          <abbrevLength>8</abbrevLength>
          <includeOnlyProperties><includeOnlyProperty>^git.commit.id.abbrev$</includeOnlyProperty></includeOnlyProperties>
        </configuration>
        <executions>
          <execution><goals><goal>revision</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The charts of the console, and their license, go into the jar as files that the daemon serves. The bill of materials
                 has their version from archive/src/contents/uPlot.properties. -->
            <id>uplot</id>
            <phase>process-resources</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <!-- Else a version that was there before, or a cleared folder, would be taken for done. -->
              <overWriteReleases>true</overWriteReleases>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>uplot</artifactId>
                  <version>1.6.30</version>
                  <includes>**/LICENSE,**/uPlot.esm.js,**/uPlot.min.css</includes>
                  <outputDirectory>${project.build.outputDirectory}/console/uplot</outputDirectory>
                  <fileMappers><org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/></fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${lib.folder}</outputDirectory>
              <includeScope>runtime</includeScope>
              <!-- Annotations, which nothing loads, and a jar that is copied without its signature. -->
              <excludeArtifactIds>jspecify,bcprov-jdk18on</excludeArtifactIds>
            </configuration>
          </execution>
          <execution>
            <!-- Loaded from here: RocksDB would else copy 15 MB to /tmp at each start, and leave it there after a kill. Netty's would
                 not load from a /tmp that is mounted noexec, and systemd is told of the start through it. -->
            <id>native</id>
            <phase>package</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <!-- Beside what it speaks of, so that both go together. -->
              <markersDirectory>${lib.folder}/native/.markers</markersDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.rocksdb</groupId>
                  <artifactId>rocksdbjni</artifactId>
                  <version>${rocksdb.version}</version>
                  <includes>librocksdbjni-linux64*.so,librocksdbjni-linux-aarch64*.so</includes>
                  <outputDirectory>${lib.folder}/native</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-transport-native-epoll</artifactId>
                  <version>${netty.version}</version>
                  <classifier>linux-x86_64</classifier>
                  <includes>META-INF/native/*.so</includes>
                  <outputDirectory>${lib.folder}/native</outputDirectory>
                  <fileMappers><org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/></fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-transport-native-epoll</artifactId>
                  <version>${netty.version}</version>
                  <classifier>linux-aarch_64</classifier>
                  <includes>META-INF/native/*.so</includes>
                  <outputDirectory>${lib.folder}/native</outputDirectory>
                  <fileMappers><org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/></fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Of all dependencies; the archive says which of them it has. -->
            <id>bill-of-materials</id>
            <phase>verify</phase>
            <goals><goal>makeBom</goal></goals>
            <configuration>
              <skip>${archive.skip}</skip>
              <projectType>application</projectType>
              <outputFormat>xml</outputFormat>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>pages-of-mqctl</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <java classname="io.mqcontroller.mqctl.Mqctl" fork="true" failonerror="true">
                  <classpath><path refid="maven.compile.classpath"/></classpath>
                  <arg value="write-pages"/>
                  <arg value="${project.build.directory}/pages"/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Every start with TLS reads PEM files. The JVM would need 0.2 s to verify the signature, which only a JCE provider needs,
                 and keeps no signed class in a class-data archive. -->
            <id>bouncy-castle-without-signature</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <zip destfile="${lib.folder}/bcprov-jdk18on-${bouncycastle.version}.jar" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${org.bouncycastle:bcprov-jdk18on:jar}" includes="org/**,META-INF/LICENSE*"/>
                </zip>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- RocksDB's jar holds natives of fifteen systems, 84 MB; the archive has those of Linux beside it. -->
            <id>rocksdb-without-natives</id>
            <phase>verify</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${archive.skip}</skip>
              <target>
                <zip destfile="${project.build.directory}/dist/rocksdbjni-${rocksdb.version}.jar" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${lib.folder}/rocksdbjni-${rocksdb.version}.jar" excludes="**/*.so,**/*.dll,**/*.jnilib"/>
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Converts the manual pages that mqctl has written above to roff. -->
        <groupId>org.asciidoctor</groupId>
        <artifactId>asciidoctor-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>manual-pages</id>
            <phase>package</phase>
            <goals><goal>process-asciidoc</goal></goals>
            <configuration>
              <skip>${archive.skip}</skip>
              <backend>manpage</backend>
              <sourceDirectory>${project.build.directory}/pages/asciidoc</sourceDirectory>
              <outputDirectory>${project.build.directory}/pages/man/man1</outputDirectory>
              <attributes><reproducible>true</reproducible></attributes>
              <logHandler><failIf><severity>WARN</severity></failIf></logHandler>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
