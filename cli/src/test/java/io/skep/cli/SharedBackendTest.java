package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests several checkouts of one topology that share a backend. */
class SharedBackendTest {

    private static final String THING = "thing \"a\" { color = \"canary-red\" }\n";
    private static final String NAME = "name = \"shop\"";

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

    private String topology(String name, String type) {
        return "skep {\n" + name + "\n" + (type.equals("local") ? "" : backend.block(type)) + "\n}\n" + THING;
    }

    private Playground checkout(String directory, String topology) throws IOException {
        Playground checkout =
                new Playground(Files.createDirectories(root.resolve(directory))).write("main.hcl", topology);
        checkout.environment("AWS_ACCESS_KEY_ID", "fixture");
        checkout.environment("AWS_SECRET_ACCESS_KEY", "fixture");
        return checkout;
    }

    private static String run(Playground checkout, String... arguments) {
        Left left = checkout.type(arguments);
        assertThat(left.exit()).as(left.out() + left.err()).isZero();
        return left.out();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "s3"})
    void other_checkouts_list_select_and_delete_a_workspace(String type) throws IOException {
        Playground ann = checkout("ann", topology(NAME, type));
        Playground bob = checkout("bob", topology(NAME, type));
        run(ann, "workspace", "new", "staging");
        assertThat(run(bob, "workspace", "list")).isEqualTo("* default\n  staging\n");
        assertThat(bob.type("workspace", "new", "staging").err()).contains("already");
        run(ann, "apply", "-auto-approve");
        run(ann, "workspace", "select", "default");

        run(bob, "workspace", "select", "staging");
        assertThat(run(bob, "state", "list")).isEqualTo("thing.a\n");
        run(bob, "workspace", "select", "default");
        assertThat(bob.type("workspace", "delete", "staging").err()).contains("still has 1 resources in its state");
        run(bob, "workspace", "delete", "-force", "staging");

        assertThat(backend.paths()).noneMatch(path -> path.contains("staging"));
        assertThat(run(ann, "workspace", "list")).isEqualTo("* default\n");
    }

    @Test
    void a_workspace_of_an_earlier_release_is_found_and_registered() throws IOException {
        // A default workspace with the key shop-staging stores what an earlier release stored for staging.
        run(checkout("old", topology("name = \"shop-staging\"", "s3")), "apply", "-auto-approve");
        Playground bob = checkout("bob", topology(NAME, "s3"));

        run(bob, "workspace", "select", "staging");

        assertThat(run(bob, "state", "list")).isEqualTo("thing.a\n");
        assertThat(run(checkout("eve", topology(NAME, "s3")), "workspace", "list"))
                .contains("staging");
    }

    @Test
    void a_workspace_from_the_environment_is_registered() throws IOException {
        Playground runner = checkout("runner", topology(NAME, "http"));
        runner.environment("SKEP_WORKSPACE", "review-7");
        run(runner, "plan");

        assertThat(run(checkout("bob", topology(NAME, "http")), "workspace", "list"))
                .contains("review-7");
    }

    @Test
    void a_workspace_is_created_before_the_backend_variables_are_known() throws IOException {
        Playground ann = checkout("ann", "variable \"url\" {}\nskep {\n state {\n http { address = var.url }\n}\n}\n");

        Left left = ann.type("workspace", "new", "staging");

        assertThat(left.exit()).isZero();
        assertThat(left.err()).contains("only the workspaces of this checkout");
    }

    @ParameterizedTest
    @CsvSource({"true, staging, default", "true, default, staging", "false, staging, default", "false, default, staging"
    })
    void a_first_plan_is_applied_only_in_its_workspace(boolean named, String planned, String other) throws IOException {
        Playground ann = checkout("ann", topology(named ? NAME : "", "local"));
        Playground runner = checkout("runner", topology(named ? NAME : "", "local"));
        String plan = root.resolve("next.plan").toString();
        ann.environment("SKEP_WORKSPACE", planned);
        run(ann, "plan", "-out=" + plan);

        runner.environment("SKEP_WORKSPACE", other);
        Left refused = runner.type("apply", plan);
        assertThat(refused.exit()).isEqualTo(5);
        assertThat(refused.err()).contains("SKEP_WORKSPACE=" + planned);

        runner.environment("SKEP_WORKSPACE", planned);
        run(runner, "apply", plan);
        run(runner, "plan", "-detailed-exitcode");
    }

    @Test
    void an_unnamed_topology_gets_no_state_under_its_directory_name() throws IOException {
        Left left = checkout("build-17", topology("", "s3")).type("apply", "-auto-approve");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.err()).contains("skep { name");
        assertThat(backend.paths()).isEmpty();
    }

    @Test
    void a_state_under_a_directory_name_is_found_and_migrated() throws IOException {
        // Earlier releases stored an unnamed topology in the directory shop exactly as one named shop.
        Playground shop = checkout("shop", topology(NAME, "s3"));
        run(shop, "apply", "-auto-approve");
        shop.write("main.hcl", topology("", "s3"));
        assertThat(run(shop, "plan", "-detailed-exitcode")).contains("skep state migrate");

        run(shop, "state", "migrate");

        Playground other = checkout("build-17", Files.readString(shop.file("main.hcl")));
        assertThat(run(other, "state", "list")).isEqualTo("thing.a\n");
    }

    @Test
    void an_unnamed_topology_keeps_its_name_in_another_directory() throws IOException {
        Playground shop = checkout("shop", topology("", "http"));
        run(shop, "apply", "-auto-approve");
        Playground other = checkout("build-17", topology("", "http"));

        run(other, "apply", "-auto-approve");

        assertThat(run(other, "state", "pull")).contains("\"shop\"").doesNotContain("build-17");
    }

    private SimulatedSkep simulated(String directory, String name, SimulatedWorld context) throws IOException {
        checkout(directory, topology(name, "http").replace(THING, "host \"alpha\" {\n driver \"simulated\" {}\n}\n"));
        return new SimulatedSkep(root.resolve(directory), context, new FakePace());
    }

    @Test
    void a_lost_state_is_reported_and_recovered() throws IOException {
        try (SimulatedWorld context = SimulatedWorld.inMemory(root.resolve("shop/.skep"), new FakePace(), Fate.KIND)) {
            SimulatedSkep skep = simulated("shop", NAME, context);
            assertThat(skep.type("destroy", "-auto-approve").exit()).isZero();
            skep.type("apply", "-auto-approve");
            backend.loseEverything();

            assertThat(skep.type("plan").err()).contains("orphans", "recover");
            SimulatedSkep.Left destroy = skep.type("destroy", "-auto-approve");
            assertThat(destroy.exit()).isEqualTo(1);
            assertThat(destroy.err()).contains("host.alpha", "recover -lineage=");

            assertThat(skep.type("recover", "-auto-approve").out()).contains("imported: host.alpha");
            assertThat(skep.type("destroy", "-auto-approve").exit()).isZero();
            assertThat(context.names()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "s3"})
    void rekey_leaves_no_plaintext(String type) throws IOException {
        Playground ann = checkout("ann", topology(NAME, type));
        run(ann, "apply", "-auto-approve");
        assertThat(backend.content()).contains("canary-red");
        ann.environment("SKEP_STATE_PASSPHRASE", "not-a-secret-fixture");

        run(ann, "state", "rekey");

        assertThat(backend.content()).doesNotContain("canary-red");
        assertThat(run(ann, "state", "list")).isEqualTo("thing.a\n");
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "'\"plan\"', 1", "canary-red, 6", "'\"complete\"', 6"})
    void an_outage_exits_with_6_once_something_has_changed(String storedBeforeOutage, int exit) throws IOException {
        Playground ann = checkout("ann", topology(NAME, "http"));
        backend.downWhile(() -> backend.content().contains(storedBeforeOutage));

        Left left = ann.type("apply", "-auto-approve");

        assertThat(left.exit()).as(left.err()).isEqualTo(exit);
    }

    @Test
    void losing_the_lock_during_an_apply_exits_with_6() throws IOException {
        Playground ann = checkout("ann", topology(NAME, "s3"));
        backend.downWhile(() -> {
            if (backend.content().contains("canary-red")) {
                backend.loseEverything();
            }
            return false;
        });

        Left left = ann.type("apply", "-auto-approve");

        assertThat(left.exit()).isEqualTo(6);
        assertThat(left.err()).contains("lost the lock", "already made changes");
    }
}
