package io.skep.provision.timer;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.spec.PruneSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script on days that the test chooses, against a stub that prints what the CLI of Docker 29 does. */
@Tag("tools")
class PruneScriptTest {

    private static final String DOCKER = """
            case "$1 $2" in
              'info '*) cat swarm ;;
              'service ls') [ ! -e no-quorum ] && echo id ;;
              'image ls') if [ "$6" = dangling=true ]; then grep '  '; else grep -v '  '; fi < images | cut -d ' ' -f 2 ;;
              *' ls') echo id ;;
              'image inspect') [ $3 = --format ] && shift 4 && for id; do grep -w "^image $id" images; done ;;
              *' inspect') cat $1s ;;
              'events '*) cat events ;;
              'builder prune') ;;
              *' rm') echo "$*" >> removed ;;
              *) exit 1 ;;
            esac
            """;

    @TempDir
    private Path directory;

    @BeforeEach
    void setUp() throws IOException {
        new LocalShell(directory).stub("docker", DOCKER);
        for (String file : List.of("services", "containers", "events", "preloaded")) {
            write(file, "");
        }
        write("swarm", "active true");
        write("images", """
                image sha256:1 web:1 web@sha256:a
                image sha256:2  web@sha256:b
                image sha256:3 registry:5000/web:latest
                """);
    }

    @Test
    void an_image_ages_from_its_last_use() throws Exception {
        assertThat(pruneOn(1)).isEmpty();
        write("events", "started docker.io/library/web:1");
        write("containers", container("c", 2, "running", 1, 1, "no "));
        assertThat(pruneOn(5)).isEmpty();
        write("events", "");
        write("containers", "");

        assertThat(pruneOn(9)).containsExactly("image rm registry:5000/web:latest sha256:3");
        assertThat(pruneOn(13)).hasSize(3);
    }

    @Test
    void a_container_ages_from_when_it_stopped_and_one_that_would_restart_stays() throws Exception {
        write(
                "containers",
                container("old", 1, "exited", 1, 2, "no ")
                        + container("recent", 2, "exited", 1, 8, "no ")
                        + container("held", 3, "exited", 1, 2, "always "));
        assertThat(pruneOn(1)).isEmpty();

        assertThat(pruneOn(10)).containsExactly("container rm old", "image rm web:1 web@sha256:a sha256:1");
    }

    @Test
    void a_manager_keeps_what_the_services_name_and_removes_nothing_without_quorum() throws Exception {
        write("services", "needed web:2@sha256:b\nneeded registry:5000/web");
        pruneOn(1);
        assertThat(pruneOn(10)).containsExactly("image rm web:1 web@sha256:a sha256:1");

        write("no-quorum", "");
        assertThat(run(11, List.of()).exit()).isNotZero();
        assertThat(directory.resolve("removed")).isEmptyFile();
    }

    @Test
    void a_worker_keeps_the_last_two_images_of_a_service_while_the_topology_has_it() throws Exception {
        write("swarm", "active false");
        write(
                "containers",
                container("x", 3, "exited", 2, 3, "no web")
                        + container("y", 1, "exited", 3, 4, "no web")
                        + container("z", 2, "exited", 4, 5, "no web")
                        + container("w", 3, "exited", 5, 6, "no web"));
        pruneOn(6, "web");
        write("containers", "");

        assertThat(pruneOn(20, "web")).containsExactly("image rm web:1 web@sha256:a sha256:1");
        assertThat(pruneOn(21)).hasSize(3);
    }

    @Test
    void keeps_preloaded_built_and_listed_images() throws Exception {
        write("preloaded", "web:1\nsha256:2");
        write(
                "images",
                "image sha256:1 other:1 web:1\nimage sha256:2\nimage sha256:3 localhost:0/a/b:c\nimage sha256:4 mine:2\nimage sha256:5 mines:2");
        pruneOn(1);

        assertThat(pruneOn(10)).containsExactly("image rm mines:2 sha256:5");
    }

    private static String container(String id, int image, String status, int created, int finished, String rest) {
        return "container " + id + " sha256:" + image + " " + status + " " + day(created) + " " + day(finished) + " "
                + rest + "\n";
    }

    private List<String> pruneOn(int day, String... services) throws IOException, InterruptedException {
        LocalShell.Result result = run(day, List.of(services));
        assertThat(result.exit()).as(result.output()).isZero();
        return Files.readAllLines(directory.resolve("removed"));
    }

    private LocalShell.Result run(int day, List<String> services) throws IOException, InterruptedException {
        Files.writeString(directory.resolve("removed"), "");
        PruneSpec spec = PruneSpec.of(Entries.NONE.with("keep", Values.texts(List.of("docker.io/library/mine"))));
        TimerScript script = PruneType.script(spec, services);
        return new LocalShell(directory)
                .run("set -euf; state=. now=" + day(day).getEpochSecond() + "\n" + script.always() + script.code());
    }

    private static Instant day(int number) {
        return Instant.parse("2026-01-01T00:00:00Z").plus(Duration.ofDays(number));
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text + "\n");
    }
}
