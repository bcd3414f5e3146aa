package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that a host changes between the drivers generic and provider in place, if its machine stays the same. */
class ChangedDriverTest extends ProviderVmsFixture {

    private static final String PROVIDER =
            TOPOLOGY.substring(TOPOLOGY.indexOf("driver \"provider\""), TOPOLOGY.indexOf("engine {}"));
    private static final String GENERIC = "driver \"generic\" { address = local.addresses[each.key] }\n";

    @BeforeEach
    void changeToGeneric() throws IOException {
        logins.scanKeys();
        StringBuilder addresses = new StringBuilder("locals {\naddresses = {\n");
        world.machines().all().forEach(vm -> addresses.append(vm.tag().name() + " = \"" + vm.address() + "\"\n"));
        Files.writeString(directory.resolve("addresses.hcl"), addresses + "}\n}\n");
        edit(PROVIDER, GENERIC);
    }

    private void applyInPlace() {
        assertThat(apply())
                .contains("0 to add, 5 to change, 0 to destroy")
                .doesNotContain("engine.all", "node.all", "outside");
    }

    @Test
    void only_the_hosts_change_in_both_directions() throws IOException {
        applyInPlace();
        edit(GENERIC, PROVIDER);
        applyInPlace();
        assertThat(changes).isEmpty();

        edit("\"one\"", "\"two\"");
        apply();
        assertEachInItsTurn(10);
    }

    @Test
    void an_update_in_the_same_plan_is_drained_and_a_replacement_is_refused() throws IOException {
        edit("memory   = 1", "memory   = 2");
        assertThat(refusal()).contains("Node would not be drained", "no longer names it");
        edit("memory   = 2", "memory   = 1");
        apply();

        edit(GENERIC, PROVIDER);
        edit("\"one\"", "\"two\"");
        assertThat(refusal()).contains("Apply the change to the driver block first");

        edit("\"two\"", "\"one\"");
        edit("memory   = 1", "memory   = 2");
        apply();
        assertEachInItsTurn(5);
    }

    @Test
    void another_machine_replaces_the_host_and_a_wrong_login_does_not() throws IOException {
        apply();
        logins.admits = (_, login) -> login.get("user").equals(Values.text("root"));
        edit(GENERIC, PROVIDER.replace("live_attributes", "user = \"nobody\"\nlive_attributes"));
        assertThat(refusal()).contains("cannot tell whether its new driver block leads to the same machine");

        edit("user = \"nobody\"", "");
        edit("for_each = fake_vm.all", "for_each = merge(fake_vm.all, { echo = fake_vm.other })");
        edit("service \"web\"", "resource \"fake_vm\" \"other\" { name = \"foxtrot\" }\nservice \"web\"");
        succeed("apply", "-auto-approve", "-target=fake_vm.other");
        assertThat(succeed("plan")).contains("host.all[\"echo\"] must be replaced", "4 to change");
    }

    @Test
    void a_change_that_is_killed_in_its_only_step_is_finished_in_place() throws IOException {
        killAsTheFirstHostChanges("first");
        assertThat(apply()).contains("0 to destroy").doesNotContain("engine.all", "node.all");

        edit(GENERIC, PROVIDER);
        killAsTheFirstHostChanges("second");
        assertThat(apply()).contains("0 to destroy").doesNotContain("engine.all", "node.all");
    }

    /** The step calls no provider, so this cuts the journal of a later kill short. */
    private void killAsTheFirstHostChanges(String record) throws IOException {
        Files.writeString(directory.resolve(record + ".hcl"), """
                resource "fake_record" "%1$s" {
                  name       = "%1$s"
                  depends_on = [host.all]
                }
                """.formatted(record));
        applyUntilKilledAt("create " + record);
        Path journal = dataFiles().stream()
                .filter(file -> file.getFileName().toString().contains("journal"))
                .max(Path::compareTo)
                .orElseThrow();
        String text = Files.readString(journal);
        assertThat(text).contains("-CreateHost");
        Files.writeString(journal, text.substring(0, text.indexOf('\n', text.indexOf("-CreateHost")) + 1));
    }
}
