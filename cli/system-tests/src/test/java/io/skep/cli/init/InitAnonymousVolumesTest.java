package io.skep.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code skep init -compose} on projects whose containers have anonymous volumes. */
@Tag("long")
class InitAnonymousVolumesTest extends CommandFixture {
    @Test
    void known_images_and_anonymous_mounts_get_declared_volumes() throws IOException {
        String report = init("""
                blog: { image: "docker.io/library/wordpress:6" }
                old: { image: "postgres:17-alpine" }
                new: { image: "postgres:18" }
                app: { image: "app:1", volumes: [/a/data/, { type: volume, target: /b/data }] }
                db: { image: mariadb, volumes: ["db:/var/lib/mysql/"] }
                cache: { image: "redis:7", tmpfs: /data }
                other: { image: "example.org/redis:7" }
                migrate: { image: "postgres:17", command: [psql] }
                pool: { image: "redis:7", scale: 2 }
                """);

        assertThat(entries())
                .containsExactly(
                        "app:/a/data = app-data",
                        "app:/b/data = app-data-2",
                        "blog:/var/www/html = blog-html",
                        "new:/var/lib/postgresql = new-postgresql",
                        "old:/var/lib/postgresql/data = old-data");
        assertThat(report).contains("pool: Each container has its own files in /data");
        assertThat(succeed("plan", "-full"))
                .contains(LocalVolumeSpec.constraint("site_blog-html"))
                .doesNotContain("Warning");
    }

    @Test
    void a_build_has_the_volumes_of_its_stage_and_its_base() throws IOException {
        write("Dockerfile", """
                ARG BASE=scratch
                FROM mysql AS tools
                VOLUME /tools
                FROM --platform=linux/amd64 ${BASE} AS base
                ENV HOME /srv
                # VOLUME /comment
                volume ["$HOME/my files", \\
                  "/media/"]
                FROM base AS release
                VOLUME /logs $OF_THE_BASE/files
                FROM release
                VOLUME /debug
                """);

        init("""
                web:
                  build: { context: ., target: release, args: { BASE: "ghost:5" } }
                  volumes: [/app/node_modules]
                """);

        assertThat(entries())
                .containsExactly(
                        "web:/logs = web-logs",
                        "web:/media = web-media",
                        "web:/srv/my files = web-my-files",
                        "web:/var/lib/ghost/content = web-content");
    }

    @Test
    void a_reference_that_does_not_tell_the_volumes_gets_a_note_and_no_volume() throws IOException {
        write("Dockerfile", "FROM postgis/postgis AS base\nFROM base\n");

        String report = init("""
                gis: { image: postgis/postgis }
                pinned: { image: "postgres@sha256:%1$s" }
                suite: { image: "postgres:bullseye", volumes: ["./Dockerfile:/etc/notes"] }
                built: { build: . }
                cache: { image: "redis:8" }
                fork: { image: "valkey/valkey:7.2" }
                couch: { image: "couchdb@sha256:%1$s" }
                mounted: { image: "redis:8", volumes: ["db:/data"] }
                newest: { image: postgres }
                queue: { image: "redis:7.4-alpine" }
                search: { image: "couchdb:3.5-nouveau" }
                vector: { image: "pgvector/pgvector:0.8.0-pg17@sha256:%1$s" }
                """.formatted("a".repeat(64)));

        assertThat(entries())
                .containsExactly(
                        "newest:/var/lib/postgresql = newest-postgresql",
                        "queue:/data = queue-data",
                        "search:/opt/nouveau/data = search-data",
                        "vector:/var/lib/postgresql/data = vector-data");
        assertThat(report).contains(" gis, pinned, suite, built, cache, fork, couch: The image's tag does not tell");
    }

    @Test
    void a_volume_that_the_topology_has_stays_whatever_the_image_becomes() throws IOException {
        init("cache: { image: \"redis:7\" }\n");
        Path compose = directory.resolve("compose.yaml");
        Files.writeString(compose, Files.readString(compose).replace("redis:7", "redis:8"));

        assertThat(succeed("plan", "-full")).contains("redis:8", LocalVolumeSpec.constraint("site_cache-data"));
    }

    private String init(String services) throws IOException {
        write("compose.yaml", "name: site\nvolumes: { db: {} }\nservices:\n" + services.indent(2));
        return unwrappedOutput(0, "init", "-compose=compose.yaml", "-driver=simulated", "-count=1");
    }

    private List<String> entries() throws IOException {
        return Files.readAllLines(directory.resolve("topology.hcl")).stream()
                .filter(line -> line.matches(" *\"\\w+:/.*"))
                .map(line -> line.replace("\"", "").strip().replaceAll(" +", " "))
                .toList();
    }
}
