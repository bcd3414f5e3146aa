package io.skep.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import java.io.IOException;
import java.nio.file.Files;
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
        assertThat(report).contains("pool: Each task has its own files in /data");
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
