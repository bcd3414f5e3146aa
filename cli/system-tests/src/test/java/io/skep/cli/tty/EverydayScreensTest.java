package io.skep.cli.tty;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the lines that the everyday commands leave on a terminal of 80 by 24, for what {@code init} writes for three servers. */
@Tag("long")
@Tag("tools")
class EverydayScreensTest {

    private static final int ONE_SCREEN = 24;
    private static final int TWO_SCREENS = 50;

    private static final String COMPOSE = """
            name: shop
            services:
              web:
                image: ghcr.io/acme/shop:1.4
                restart: always
                ports: ["8000:8000"]
                environment:
                  DATABASE_URL: postgres://shop:${DB_PASSWORD}@db/shop
                depends_on: [db]
              worker:
                image: ghcr.io/acme/shop-worker:1.4
                restart: always
                command: ["rq", "worker"]
              db:
                image: postgres:17
                restart: always
                environment:
                  POSTGRES_PASSWORD: ${DB_PASSWORD}
                volumes: ["pgdata:/var/lib/postgresql/data"]
            volumes:
              pgdata:
            """;

    @TempDir
    private Path directory;

    @Test
    void each_run_of_a_clusters_life_fits() throws Exception {
        Files.writeString(directory.resolve("compose.yaml"), COMPOSE);
        assertThat(run(0, "init", "-compose=compose.yaml", "-site=shop.example.org=web", "-driver=simulated"))
                .hasSizeLessThanOrEqualTo(ONE_SCREEN);
        edit("topology.hcl", "engine {}", "engine { version = \"27.5\" }");
        assertThat(approve(0, "apply"))
                .hasSizeLessThanOrEqualTo(TWO_SCREENS)
                .contains("Plan: 9 to add, 0 to change, 0 to destroy.");
        assertThat(run(0, "status")).hasSizeLessThanOrEqualTo(ONE_SCREEN);

        releaseAndRollBack();
        upgradeEngines();
        failToRelease();
        destroy();
    }

    private void releaseAndRollBack() throws Exception {
        edit("compose.yaml", "shop:1.4", "shop:1.5");
        assertThat(approve(0, "apply"))
                .hasSizeLessThanOrEqualTo(ONE_SCREEN)
                .contains(
                        "Will keep serving: shop_web (rolling update; new tasks start first)",
                        "Plan: 0 to add, 1 to change, 0 to destroy.");
        assertThat(approve(0, "rollback", "shop")).hasSizeLessThanOrEqualTo(ONE_SCREEN);
    }

    private void upgradeEngines() throws Exception {
        edit("topology.hcl", "27.5", "28.5");
        edit("compose.yaml", "shop:1.5", "shop:1.4");
        List<String> upgrade = approve(0, "apply");
        assertThat(upgrade).hasSizeLessThanOrEqualTo(TWO_SCREENS);
        assertThat(String.join("\n", upgrade))
                .containsPattern("(?s)WILL BE DOWN: shop_db, while node-\\d is out of service.*Answer:");
    }

    private void failToRelease() throws Exception {
        edit("compose.yaml", "shop:1.4", "shop:1.6\n    deploy: { resources: { reservations: { memory: 75G } } }");
        List<String> failed = approve(ExitCode.NO_NODE.number(), "apply", "-accept=no-suitable-node");
        assertThat(failed).hasSizeLessThanOrEqualTo(TWO_SCREENS);
        assertThat(String.join("\n", failed.subList(failed.size() - ONE_SCREEN, failed.size())))
                .contains("insufficient resources", "Next steps", "rollback shop");
    }

    private void destroy() throws Exception {
        List<String> destroy = approve(0, "destroy");
        assertThat(destroy).hasSizeLessThanOrEqualTo(TWO_SCREENS);
        assertThat(String.join("\n", destroy))
                .containsPattern("cannot be undone:\n  volume shop_pgdata on node-\\d \\(it has NO BACKUP\\)");
    }

    private void edit(String file, String from, String to) throws IOException {
        String text = Files.readString(directory.resolve(file));
        assertThat(text).contains(from);
        Files.writeString(directory.resolve(file), text.replace(from, to));
    }

    private List<String> approve(int exitCode, String... arguments) throws Exception {
        try (TerminalWindow window = open(arguments)) {
            window.await("Answer:");
            window.enter("yes");
            return linesAtExit(window, exitCode);
        }
    }

    private List<String> run(int exitCode, String... arguments) throws Exception {
        try (TerminalWindow window = open(arguments)) {
            return linesAtExit(window, exitCode);
        }
    }

    /** skep is on the path, so that it suggests commands as an installed one does. */
    private TerminalWindow open(String... arguments) throws IOException {
        String path = Path.of(TerminalWindow.skep()).getParent() + ":" + System.getenv("PATH");
        return TerminalWindow.open(
                directory,
                ONE_SCREEN,
                80,
                Map.of("PATH", path, "DB_PASSWORD", "not-a-real-password"),
                Stream.concat(Stream.of("skep"), Stream.of(arguments)).toList());
    }

    /** The line with the exit code counts in place of the command's own line. */
    private static List<String> linesAtExit(TerminalWindow window, int exitCode) throws InterruptedException {
        assertThat(window.awaitExit()).as(window.transcript()).isEqualTo(exitCode);
        return window.transcript().lines().toList();
    }
}
