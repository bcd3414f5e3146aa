<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Not cli-parent: what a module inherits there would be copied beside its jar. -->
  <parent>
    <groupId>io.skep</groupId>
    <artifactId>skep</artifactId>
    <version>0.8.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>cli-lsp</artifactId>
  <name>skep cli lsp</name>
  <description>The language server.</description>

  <dependencies>
    <!-- Provided at run time by skep, which loads this module. -->
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>cli-operations</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>plans</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>swarm</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.lsp4j</groupId>
      <artifactId>org.eclipse.lsp4j</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.lsp4j</groupId>
      <artifactId>org.eclipse.lsp4j.jsonrpc</artifactId>
    </dependency>
  </dependencies>
</project>
