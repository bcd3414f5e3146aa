package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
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
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that inspect, modify, unlock and recover the state. */
class StateCommandsTest {
    @TempDir
    Path directory;

    Playground here;

    @BeforeEach
    void start() {
        here = new Playground(directory)
                .write(
                        "main.hcl",
                        "thing \"a\" { color = \"red\" }\nthing \"b\" {\n  color = \"blue\"\n  depends_on = [thing.a]\n}\n");
        assertThat(here.type("apply", "-auto-approve").exit()).isZero();
    }

    private String listed() {
        return here.type("state", "list").out();
    }

    @Test
    void rm_keeps_the_real_resource_and_the_next_apply_manages_it_again() {
        Left tried = here.type("state", "rm", "-dry-run", "thing.a");
        assertThat(tried.out()).contains("Would remove thing.a");
        assertThat(listed()).isEqualTo("thing.a\nthing.b\n");

        Left left = here.type("state", "rm", "thing.a");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).contains("Removed thing.a\n");
        assertThat(listed()).isEqualTo("thing.b\n");
        assertThat(here.fleet.objects()).hasSize(2);
        assertThat(here.type("apply", "-auto-approve").exit()).isZero();
        assertThat(here.fleet.objects()).hasSize(2);
        assertThat(listed()).isEqualTo("thing.a\nthing.b\n");
    }

    @Test
    void an_address_that_is_not_in_the_state_is_an_error_with_a_suggestion() {
        Left left = here.type("state", "rm", "thing.aa");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.err()).contains("thing.aa is not in the state. Did you mean thing.a?");
        assertThat(here.type("state", "mv", "thing.x1234", "thing.y").err()).contains("Run `skep state list` to see what is");
    }

    @Test
    void mv_updates_the_address_throughout_the_state() {
        Left left = here.type("state", "mv", "thing.a", "thing.c");

        assertThat(left.out()).contains("Moved thing.a to thing.c\n");
        assertThat(listed()).isEqualTo("thing.b\nthing.c\n");
        assertThat(here.type("state", "pull").out())
                .contains("\"needs\" : [ \"thing.c\" ]")
                .doesNotContain("\"thing.a\"");
    }

    @Test
    void mv_rejects_an_occupied_or_invalid_address_and_another_kind() {
        assertThat(here.type("state", "mv", "thing.a", "thing.b").err())
                .contains("thing.b is already in the state");
        assertThat(here.type("state", "mv", "thing.a", "host.a").err()).contains("the resource kinds thing and host differ");
        assertThat(here.type("state", "mv", "thing.a", "nonsense").err()).contains("is not a valid address");
        assertThat(listed()).isEqualTo("thing.a\nthing.b\n");
    }

    @Test
    void all_instances_move_together_and_keep_their_keys() {
        here.write("main.hcl", "thing \"x\" { for_each = toset([\"1\", \"2\"]) }\n");
        here.type("apply", "-auto-approve");

        here.type("state", "mv", "thing.x", "thing.y");

        assertThat(listed()).isEqualTo("thing.y[\"1\"]\nthing.y[\"2\"]\n");
        assertThat(here.type("state", "mv", "thing.y", "thing.z[\"1\"]").err())
                .contains("Cannot move 2 instances to the single instance");
        assertThat(here.type("state", "mv", "thing.y[\"1\"]", "thing.z").exit()).isZero();
        assertThat(listed()).isEqualTo("thing.y[\"2\"]\nthing.z\n");
    }

    @Test
    void everything_in_a_module_moves_with_it() throws Exception {
        Files.createDirectories(directory.resolve("shop"));
        here.write("shop/main.hcl", "thing \"x\" {}\nthing \"y\" { depends_on = [thing.x] }\n")
                .write("main.hcl", "module \"shop\" {\n  source = \"./shop\"\n  for_each = toset([\"1\"])\n}\n");
        here.type("apply", "-auto-approve");

        assertThat(here.type("state", "mv", "module.shop", "module.store").exit())
                .isZero();

        assertThat(listed()).isEqualTo("module.store[\"1\"].thing.x\nmodule.store[\"1\"].thing.y\n");
        assertThat(here.type("state", "mv", "module.none", "module.store").err())
                .contains("The state has no resources in module.none");
        assertThat(here.type("state", "rm", "module.store").exit()).isZero();
        assertThat(listed()).isEmpty();
    }

    @Test
    void a_pulled_state_can_be_pushed_unless_the_current_state_is_newer() {
        here.write("pulled.json", here.type("state", "pull").out());
        assertThat(here.type("state", "push", "pulled.json").out()).contains("with 2 resources and serial 2");

        here.type("state", "rm", "thing.a");
        Left older = here.type("state", "push", "pulled.json");

        assertThat(older.exit()).isEqualTo(1);
        assertThat(older.err()).contains("its serial 1 is older than the current state's serial 3", "-force");
        assertThat(listed()).isEqualTo("thing.b\n");
        assertThat(here.type("state", "push", "-force", "pulled.json").exit()).isZero();
        assertThat(listed()).isEqualTo("thing.a\nthing.b\n");
    }

    @Test
    void push_refuses_another_lineage_and_a_damaged_or_missing_file() throws Exception {
        Path elsewhere = Files.createDirectories(directory.resolve("elsewhere"));
        Playground other = new Playground(elsewhere).write("main.hcl", "thing \"z\" {}\n");
        other.type("apply", "-auto-approve");
        here.write("pulled.json", other.type("state", "pull").out());

        assertThat(here.type("state", "push", "pulled.json").err()).contains("differs from the current state's lineage");
        here.write("pulled.json", here.type("state", "pull").out().replace("red", "rad"));
        assertThat(here.type("state", "push", "pulled.json").err()).contains("pulled.json is damaged");
        assertThat(here.type("state", "push", "none.json").err()).contains("Cannot read none.json");
        assertThat(listed()).isEqualTo("thing.a\nthing.b\n");
    }

    @Test
    void every_change_creates_a_generation_that_can_be_restored() {
        here.type("state", "rm", "thing.a");

        assertThat(here.type("state", "generations").out())
                .contains("0  initial", "1  apply", "2  state rm thing.a", "complete", "1 resources");
        Left left = here.type("recover", "-generation=1", "-auto-approve");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).contains("Using generation 1.", "serial 3");
        assertThat(listed()).isEqualTo("thing.a\nthing.b\n");
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
        assertThat(here.type("recover", "-generation=77").err()).contains("There is no generation 77");
    }

    @Test
    void lock_show_reports_the_lock_and_force_unlock_requires_its_id() throws Exception {
        assertThat(here.type("lock", "show").out()).isEqualTo("The state is not locked.\n");
        assertThat(here.type("force-unlock", "-force", "x").err()).contains("is not locked. There is nothing to unlock");
        LocalStateStore store = new LocalStateStore(here.file(".skep"), new ResourceTypes(List.of()), Pace.real());
        try (var _ = store.lock("a test", Duration.ZERO)) {
            String id = store.leases().holder().orElseThrow().record().id();
            assertThat(here.type("lock", "show").out()).contains("a test", "active", id);
            assertThat(here.type("lock", "show", "-json").out()).contains("\"held\":true", id);
            assertThat(here.type("state", "rm", "thing.a").exit()).isEqualTo(4);
            assertThat(here.type("force-unlock", "-force", "x").err()).contains("has the ID " + id);
            assertThat(here.answering("no\n", "force-unlock", id).out()).contains("Canceled. Nothing was changed");
            assertThat(here.type("force-unlock", id).err()).contains("Cannot ask for confirmation because no input is available");
            assertThat(here.answering("yes\n", "force-unlock", id).out()).contains("Released the lock");
            assertThat(here.type("state", "rm", "thing.a").exit()).isZero();
        }
    }

    @Test
    void an_intact_state_needs_no_recovery() {
        Left left = here.type("recover");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).contains("There is nothing to recover.");
    }

    @Test
    void a_damaged_state_is_refused_and_recover_repairs_it() throws Exception {
        damage("state/state-1.json");
        Left refused = here.type("plan");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("state-1.json is damaged").contains("skep recover");

        Left left = here.answering("yes\n", "recover");

        assertThat(left.exit()).as(left.err()).isZero();
        assertThat(left.out()).contains("state-1.json: it cannot be read", "Read the snapshot state-0.json", "2 resources");
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void a_lost_state_is_recovered_from_the_labels_of_existing_resources() throws Exception {
        here.write("main.hcl", "thing \"a\" { color = \"red\" }\nthing \"c\" {}\n");
        here.fleet.addForeign("thing.c", Value.Entries.NONE);
        try (var files = Files.walk(here.file(".skep"))) {
            files.sorted(java.util.Comparator.reverseOrder()).forEach(StateCommandsTest::delete);
        }

        Left tried = here.type("recover", "-dry-run");
        assertThat(tried.exit()).as(tried.err()).isZero();
        assertThat(tried.out())
                .contains("Found and imported: thing.a", "Found and imported: thing.b", "Nothing was written")
                .contains("thing.c exists but is not managed by this state");
        Left left = here.type("recover", "-auto-approve");

        assertThat(left.exit()).as(left.err()).isZero();
        here.write("main.hcl", "thing \"a\" { color = \"red\" }\n");
        assertThat(here.type("plan").out()).contains("- thing \"b\"").contains("1 to destroy");
        assertThat(here.type("apply", "-auto-approve").exit()).isZero();
        assertThat(here.fleet.objects())
                .extracting(FakeFleet.FakeObject::address)
                .containsExactly("thing.a", "thing.c");
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void recover_fails_when_no_resource_reveals_the_lineage() throws Exception {
        here.fleet.deleteExternally("thing.a");
        here.fleet.deleteExternally("thing.b");
        Files.delete(here.file(".skep/state/state-1.json"));
        Files.delete(here.file(".skep/state/state-0.json"));
        Files.delete(here.file(".skep/state/journal-1.jsonl"));

        assertThat(here.type("plan").err()).contains("are missing", "skep recover");
        Left left = here.type("recover");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.err()).contains("The lineage of the lost state is unknown", "skep recover -lineage");
    }

    private static void delete(Path file) {
        try {
            Files.delete(file);
        } catch (IOException failed) {
            throw new java.io.UncheckedIOException(failed);
        }
    }

    private void damage(String name) throws IOException {
        Path file = here.file(".skep").resolve(name);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }
}
