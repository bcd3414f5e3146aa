package io.skep.cli.scenarios.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli;
import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.fake.FakeFleet;
import io.skep.plans.text.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the commands that inspect, modify, unlock and recover the state. */
class StateCommandsTest extends FakeFleetFixture {
    StateCommandsTest() {
        super("thing \"a\" { color = \"red\" }\nthing \"b\" {\n  color = \"blue\"\n  depends_on = [thing.a]\n}\n");
    }

    @BeforeEach
    void setUp() {
        assertThat(cli.run("apply", "-auto-approve").exit()).isZero();
    }

    private String listState() {
        return cli.run("state", "list").out();
    }

    @Test
    void rm_keeps_the_real_resource_and_the_next_apply_manages_it_again() {
        Result dryRun = cli.run("state", "rm", "-dry-run", "thing.a");
        assertThat(dryRun.out()).contains("Would remove thing.a");
        assertThat(listState()).isEqualTo("thing.a\nthing.b\n");

        Result result = cli.expect(0, "state", "rm", "thing.a");
        assertThat(result.out()).contains("Removed thing.a\n");
        assertThat(listState()).isEqualTo("thing.b\n");
        assertThat(cli.fleet.objects()).hasSize(2);
        assertThat(cli.run("apply", "-auto-approve").exit()).isZero();
        assertThat(cli.fleet.objects()).hasSize(2);
        assertThat(listState()).isEqualTo("thing.a\nthing.b\n");
    }

    @Test
    void an_address_that_is_not_in_the_state_is_an_error_with_a_suggestion() {
        Result result = cli.expect(1, "state", "rm", "thing.aa");
        assertThat(result.err()).contains("thing.aa is not in the state. Did you mean thing.a?");
        assertThat(cli.run("state", "mv", "thing.x1234", "thing.y").err())
                .contains("Run `skep state list` to see what is");
    }

    @Test
    void mv_updates_the_address_throughout_the_state() {
        Result result = cli.run("state", "mv", "thing.a", "thing.c");

        assertThat(result.out()).contains("Moved thing.a to thing.c\n");
        assertThat(listState()).isEqualTo("thing.b\nthing.c\n");
        assertThat(cli.run("state", "pull").out())
                .contains("\"needs\" : [ \"thing.c\" ]")
                .doesNotContain("\"thing.a\"");
    }

    @Test
    void mv_rejects_an_occupied_or_invalid_address_and_another_kind() {
        assertThat(cli.run("state", "mv", "thing.a", "thing.b").err()).contains("thing.b is already in the state");
        assertThat(cli.run("state", "mv", "thing.a", "host.a").err())
                .contains("the resource kinds thing and host differ");
        assertThat(cli.run("state", "mv", "thing.a", "nonsense").err()).contains("is not a valid address");
        assertThat(listState()).isEqualTo("thing.a\nthing.b\n");
    }

    @Test
    void all_instances_move_together_and_keep_their_keys() {
        cli.write("main.hcl", "thing \"x\" { for_each = toset([\"1\", \"2\"]) }\n");
        cli.run("apply", "-auto-approve");

        cli.run("state", "mv", "thing.x", "thing.y");

        assertThat(listState()).isEqualTo("thing.y[\"1\"]\nthing.y[\"2\"]\n");
        assertThat(cli.run("state", "mv", "thing.y", "thing.z[\"1\"]").err())
                .contains("Cannot move 2 instances to the single instance");
        assertThat(cli.run("state", "mv", "thing.y[\"1\"]", "thing.z").exit()).isZero();
        assertThat(listState()).isEqualTo("thing.y[\"2\"]\nthing.z\n");
    }

    @Test
    void everything_in_a_module_moves_with_it() throws Exception {
        Files.createDirectories(directory.resolve("shop"));
        cli.write("shop/main.hcl", "thing \"x\" {}\nthing \"y\" { depends_on = [thing.x] }\n")
                .write("main.hcl", "module \"shop\" {\n  source = \"./shop\"\n  for_each = toset([\"1\"])\n}\n");
        cli.run("apply", "-auto-approve");

        assertThat(cli.run("state", "mv", "module.shop", "module.store").exit()).isZero();

        assertThat(listState()).isEqualTo("module.store[\"1\"].thing.x\nmodule.store[\"1\"].thing.y\n");
        assertThat(cli.run("state", "mv", "module.none", "module.store").err())
                .contains("The state has no resources in module.none");
        assertThat(cli.run("state", "rm", "module.store").exit()).isZero();
        assertThat(listState()).isEmpty();
    }

    @Test
    void a_pulled_state_can_be_pushed_unless_the_current_state_is_newer() {
        cli.write("pulled.json", cli.run("state", "pull").out());
        assertThat(cli.run("state", "push", "pulled.json").out()).contains("with 2 resources and serial 2");

        cli.run("state", "rm", "thing.a");
        Result older = cli.expect(1, "state", "push", "pulled.json");
        assertThat(older.err()).contains("its serial 1 is older than the current state's serial 3", "-force");
        assertThat(listState()).isEqualTo("thing.b\n");
        assertThat(cli.run("state", "push", "-force", "pulled.json").exit()).isZero();
        assertThat(listState()).isEqualTo("thing.a\nthing.b\n");
    }

    @Test
    void push_refuses_another_lineage_and_a_damaged_or_missing_file() throws Exception {
        Path otherDirectory = Files.createDirectories(directory.resolve("elsewhere"));
        FakeFleetCli other = new FakeFleetCli(otherDirectory).write("main.hcl", "thing \"z\" {}\n");
        other.run("apply", "-auto-approve");
        cli.write("pulled.json", other.run("state", "pull").out());

        assertThat(cli.run("state", "push", "pulled.json").err()).contains("differs from the current state's lineage");
        cli.write("pulled.json", cli.run("state", "pull").out().replace("red", "rad"));
        assertThat(cli.run("state", "push", "pulled.json").err()).contains("pulled.json is damaged");
        assertThat(cli.run("state", "push", "none.json").err()).contains("Cannot read none.json");
        assertThat(listState()).isEqualTo("thing.a\nthing.b\n");
    }

    @Test
    void every_change_creates_a_generation_that_can_be_restored() {
        cli.run("state", "rm", "thing.a");

        assertThat(cli.run("state", "generations").out())
                .contains("0  initial", "1  apply", "2  state rm thing.a", "complete", "1 resources");
        Result result = cli.expect(0, "recover", "-generation=1", "-auto-approve");
        assertThat(result.out()).contains("Using generation 1.", "serial 3");
        assertThat(listState()).isEqualTo("thing.a\nthing.b\n");
        assertThat(cli.run("plan", "-detailed-exitcode").exit()).isZero();
        assertThat(cli.run("recover", "-generation=77").err()).contains("There is no generation 77");
    }

    @Test
    void lock_show_reports_the_lock_and_force_unlock_requires_its_id() throws Exception {
        assertThat(cli.run("lock", "show").out()).isEqualTo("The state is not locked.\n");
        assertThat(cli.run("force-unlock", "-force", "x").err()).contains("is not locked. There is nothing to unlock");
        LocalStateStore store = new LocalStateStore(cli.file(".skep"), new ResourceTypes(List.of()), Pace.real());
        try (var _ = store.lock("a test", Duration.ZERO)) {
            String id = store.leases().holder().orElseThrow().record().id();
            assertThat(cli.run("lock", "show").out()).contains("a test", "active", id);
            assertThat(cli.run("lock", "show", "-json").out()).contains("\"held\":true", id);
            assertThat(cli.run("state", "rm", "thing.a").exit()).isEqualTo(4);
            assertThat(cli.run("force-unlock", "-force", "x").err()).contains("has the ID " + id);
            assertThat(cli.runWithInput("no\n", "force-unlock", id).out()).contains("Canceled. Nothing was changed");
            assertThat(cli.run("force-unlock", id).err())
                    .contains("Cannot ask for confirmation because no input is available");
            assertThat(cli.runWithInput("yes\n", "force-unlock", id).out()).contains("Released the lock");
            assertThat(cli.run("state", "rm", "thing.a").exit()).isZero();
        }
    }

    @Test
    void an_intact_state_needs_no_recovery() {
        Result result = cli.expect(0, "recover");
        assertThat(result.out()).contains("There is nothing to recover.");
    }

    @Test
    void a_damaged_state_is_refused_and_recover_repairs_it() throws Exception {
        corrupt("state/state-1.json");
        Result refused = cli.expect(1, "plan");
        assertThat(refused.err()).contains("state-1.json is damaged").contains("skep -chdir=HERE recover");

        Result result = cli.runWithInput("yes\n", "recover");

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out())
                .contains("state-1.json: it cannot be read", "Read the snapshot state-0.json", "2 resources");
        assertThat(cli.run("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void a_lost_state_is_recovered_from_the_labels_of_existing_resources() throws Exception {
        cli.write("main.hcl", "thing \"a\" { color = \"red\" }\nthing \"c\" {}\n");
        cli.fleet.addForeign("thing.c", Value.Entries.NONE);
        try (var files = Files.walk(cli.file(".skep"))) {
            files.sorted(java.util.Comparator.reverseOrder()).forEach(StateCommandsTest::delete);
        }

        Result dryRun = cli.expect(0, "recover", "-dry-run");
        assertThat(dryRun.out())
                .contains("Found and imported: thing.a", "Found and imported: thing.b", "Nothing was written")
                .contains("thing.c exists but is not managed by this state");
        cli.expect(0, "recover", "-auto-approve");
        cli.write("main.hcl", "thing \"a\" { color = \"red\" }\n");
        assertThat(cli.run("plan").out())
                .contains("# thing.b will be destroyed")
                .contains("1 to destroy");
        assertThat(cli.run("apply", "-auto-approve").exit()).isZero();
        assertThat(cli.fleet.objects())
                .extracting(FakeFleet.FakeObject::address)
                .containsExactly("thing.a", "thing.c");
        assertThat(cli.run("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void recover_fails_when_no_resource_reveals_the_lineage() throws Exception {
        cli.fleet.deleteExternally("thing.a");
        cli.fleet.deleteExternally("thing.b");
        Files.delete(cli.file(".skep/state/state-1.json"));
        Files.delete(cli.file(".skep/state/state-0.json"));
        Files.delete(cli.file(".skep/state/journal-1.jsonl"));

        assertThat(cli.run("plan").err()).contains("are missing", "skep -chdir=HERE recover");
        Result result = cli.expect(1, "recover");
        assertThat(result.err()).contains("The lineage of the lost state is unknown", "skep recover -lineage");
    }

    private static void delete(Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private void corrupt(String name) throws IOException {
        Path file = cli.file(".skep").resolve(name);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }
}
