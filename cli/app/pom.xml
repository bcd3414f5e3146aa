<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.skep</groupId>
    <artifactId>cli-parent</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>cli</artifactId>
  <name>skep cli app</name>
  <description>Arguments in, text out.</description>

  <dependencies>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>cli-operations</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>cli-machine</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>cli-ui</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <!-- Generates the man pages; it is not shipped. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli-codegen</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.elk</groupId>
      <artifactId>org.eclipse.elk.alg.layered</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.elk</groupId>
      <artifactId>org.eclipse.elk.core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.elk</groupId>
      <artifactId>org.eclipse.elk.graph</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.emf</groupId>
      <artifactId>org.eclipse.emf.common</artifactId>
    </dependency>
    <!-- ELK needs it at run time, but does not declare it. -->
    <dependency>
      <groupId>org.eclipse.xtext</groupId>
      <artifactId>org.eclipse.xtext.xbase.lib</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- For skep init -example. By name, so that no state, key or image of a run in the checkout is packed. -->
      <resource>
        <directory>../../examples</directory>
        <targetPath>io/skep/cli/init/examples</targetPath>
        <includes>
          <include>*/README.md</include>
          <include>**/*.hcl</include>
          <include>*/modules/*/*.tftpl</include>
          <include>blue-green/modules/haproxy/switch.sh</include>
          <include>https/app/Dockerfile</include>
          <include>https/app/serve.sh</include>
          <include>https/app/www/index.html</include>
          <include>stack/*.compose.yaml</include>
          <include>stack/password.txt</include>
          <include>yaml/topology.yaml</include>
          <include>shop/production.skepvars</include>
          <include>images/make-image.sh</include>
        </includes>
        <excludes>
          <exclude>**/.skep/**</exclude>
          <exclude>**/.terraform.lock.hcl</exclude>
        </excludes>
      </resource>
    </resources>
    <plugins>
      <!-- For bin/stage.sh. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>runtime-jars</id>
            <phase>package</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
