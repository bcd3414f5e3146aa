package io.skep.cli.scenarios.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli;
import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests projects that share a backend, and states that move between backends. */
@Tag("long")
class StateOwnerTest {
    private static final String THING = "thing \"a\" { color = \"red\" }\n";

    @TempDir
    private Path root;

    private MockBackend backend;

    @BeforeEach
    void start() throws IOException {
        backend = new MockBackend();
    }

    @AfterEach
    void stop() {
        backend.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_workspace_does_not_open_another_projects_state(boolean fromEarlierRelease) throws IOException {
        FakeFleetCli other = project("shop-eu");
        run(other, 0, "apply -auto-approve");
        backend.removeEntries("/shop-eu", fromEarlierRelease ? "owner" : "nothing");
        String stored = backend.content();
        FakeFleetCli shop = project("shop");

        for (String command : new String[] {
            "new eu", "select eu", "select -or-create eu", "delete -force eu", "delete -force -lock=false eu"
        }) {
            assertThat(run(shop, 1, "workspace " + command)).contains("belongs to");
        }
        shop.setEnvironment("SKEP_WORKSPACE", "eu");
        for (String command :
                new String[] {"state list", "state pull", "apply -auto-approve", "destroy -auto-approve -lock=false"}) {
            assertThat(run(shop, 1, command)).contains("belongs to");
        }

        assertThat(backend.content()).isEqualTo(stored);
        run(other, 0, "plan -detailed-exitcode");
    }

    @Test
    void a_project_does_not_open_another_projects_workspace() throws IOException {
        FakeFleetCli shop = project("shop");
        run(shop, 0, "workspace new eu-west");
        run(shop, 0, "apply -auto-approve");

        assertThat(run(project("shop-eu-west"), 1, "destroy -auto-approve"))
                .contains("workspace \"eu-west\" of the project \"shop\"");
        assertThat(run(project("shop-eu"), 1, "workspace new west")).contains("belongs to");
    }

    @Test
    void a_listed_workspace_of_an_earlier_release_is_found() throws IOException {
        FakeFleetCli shop = project("shop");
        run(shop, 0, "workspace new eu");
        run(shop, 0, "apply -auto-approve");
        backend.removeEntries("/shop-eu", "owner");

        run(shop, 0, "plan -detailed-exitcode");

        assertThat(run(project("shop-eu"), 1, "state list")).contains("belongs to");
    }

    @Test
    void a_state_that_is_attributed_wrongly_is_taken_over() throws IOException {
        FakeFleetCli shop = project("shop");
        run(shop, 0, "workspace new eu");
        run(shop, 0, "apply -auto-approve");
        backend.removeEntries("/shop-eu", "owner");
        backend.removeEntries("/shop", "workspace-eu");
        assertThat(run(shop, 1, "plan")).contains("workspace select -force eu");

        run(shop, 0, "workspace select -force eu");

        run(shop, 0, "plan -detailed-exitcode");
    }

    @Test
    void deleting_a_workspace_whose_key_was_taken_keeps_the_other_state() throws IOException {
        FakeFleetCli shop = project("shop");
        run(shop, 0, "workspace new eu");
        run(shop, 0, "workspace select default");
        FakeFleetCli other = project("shop-eu");
        run(other, 0, "apply -auto-approve");

        assertThat(run(shop, 0, "workspace delete -force eu")).contains("was kept");

        run(other, 0, "plan -detailed-exitcode");
        assertThat(run(shop, 0, "workspace list")).doesNotContain("eu");
    }

    @Test
    void a_refused_migration_leaves_nothing_in_the_way_of_a_push() throws IOException {
        FakeFleetCli shop = project("shop");
        run(shop, 0, "apply -auto-approve");
        shop.write("state.json", shop.run("state", "pull").out());
        shop.write("main.hcl", topology("shop", block("moved")));

        assertThat(run(shop, 1, "state migrate")).contains("state push");
        assertThat(run(shop, 1, "plan")).contains("already exists");
        run(shop, 0, "state push state.json");

        run(shop, 0, "plan -detailed-exitcode");
    }

    @Test
    void a_state_moves_to_a_backend_and_back_twice() throws IOException {
        FakeFleetCli shop = project("shop").write("main.hcl", topology("shop", ""));
        run(shop, 0, "apply -auto-approve");
        run(shop, 0, "workspace new staging");
        run(shop, 0, "workspace select default");
        for (String key : new String[] {"first", "second"}) {
            shop.write("main.hcl", topology("shop", block(key)));
            assertThat(run(shop, 0, "state migrate")).contains("the others (staging)");
            Result pulled = shop.run("state", "pull");
            assertThat(pulled.err()).contains("the others (staging)");
            shop.write("state.json", pulled.out()).write("main.hcl", topology("shop", ""));
            assertThat(run(shop, 1, "plan")).contains("was migrated to a backend");

            run(shop, 0, "state push state.json");

            run(shop, 0, "plan -detailed-exitcode");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"show big", "apply big", "state push big"})
    void a_huge_file_is_refused(String command) throws IOException {
        FakeFleetCli shop = project("shop");
        try (RandomAccessFile file =
                new RandomAccessFile(root.resolve("shop/big").toFile(), "rw")) {
            file.setLength(3L << 30);
        }

        assertThat(run(shop, 1, command)).contains("larger than the limit of 256 MiB");
    }

    private FakeFleetCli project(String name) throws IOException {
        return new FakeFleetCli(Files.createDirectories(root.resolve(name)))
                .write("main.hcl", topology(name, block(name)));
    }

    private String block(String key) {
        return backend.block("http").replace("/shop", "/" + key);
    }

    private static String topology(String name, String state) {
        return "skep {\nname = \"" + name + "\"\n" + state + "\n}\n" + THING;
    }

    private static String run(FakeFleetCli project, int exitCode, String command) {
        Result result = project.run(command.split(" ", -1));
        assertThat(result.exit())
                .as(command + "\n" + result.out() + result.err())
                .isEqualTo(exitCode);
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }
}
