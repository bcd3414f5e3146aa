<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.skep</groupId>
    <artifactId>skep</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>cli-parent</artifactId>
  <packaging>pom</packaging>
  <name>skep cli</name>
  <description>The only modules that see all the others.</description>

  <modules>
    <module>operations</module>
    <module>machine</module>
    <module>ui</module>
    <module>lsp</module>
    <module>app</module>
    <module>system-tests</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>plans</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>drivers</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>provision</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>swarm</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-annotations</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Only app is staged. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>runtime-jars</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- A build that skips compiling the tests has no test jar to depend on. -->
    <profile>
      <id>test-fixtures</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.skep</groupId>
          <artifactId>plans</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.skep</groupId>
          <artifactId>drivers</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
