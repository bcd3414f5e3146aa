package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code -target} changes only its targets and what they need, and says what it leaves behind (guarantee 20). */
class TargetsTest {
    private static final String LEFT_OUT = "Dependents are left out";
    private static final String SWARM = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "w" {
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            """;

    private final FakeCloudProvider provider = new FakeCloudProvider(Fate.NONE);
    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) {
        project = new ProviderProject(directory, Components.real().with(provider));
    }

    private static String object(String label, String name, String... lines) {
        return "resource \"fake_object\" \"%s\" {\nname = \"%s\"\n%s\n}\n"
                .formatted(label, name, String.join("\n", lines));
    }

    @Test
    void a_dependent_is_left_behind_with_a_warning_and_so_are_its_outputs() throws IOException {
        String topology = object("a", "one")
                + object("b", "b", "target = fake_object.a.name")
                + object("c", "c", "lifecycle { replace_triggered_by = [fake_object.a] }")
                + "output \"b\" { value = fake_object.b.target }\n";
        project.write(topology + object("d", "d", "target = fake_object.a.id")).apply();
        provider.changes().clear();

        assertThat(project.write(topology.replace("one", "two")).apply("-target=fake_object.a"))
                .contains(
                        LEFT_OUT, "fake_object.b, fake_object.c", "fake_object.d", "skep apply -replace=fake_object.c");
        assertThat(provider.changes()).containsExactly("destroy one", "create two");
        assertThat(project.run(0, "output", "-raw", "b").strip()).isEqualTo("one");

        assertThat(project.apply()).doesNotContain(LEFT_OUT);
        assertThat(project.run(0, "output", "-raw", "b").strip()).isEqualTo("two");
    }

    @Test
    void an_excluded_dependent_is_named_too() throws IOException {
        String topology = object("a", "a", "value = \"one\"") + object("b", "b", "value = fake_object.a.value");
        project.write(topology).apply();
        assertThat(project.write(topology.replace("one", "two")).apply("-exclude=fake_object.b"))
                .contains(LEFT_OUT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-target=fake_object.b", "-exclude=fake_object.a"})
    void a_partial_destroy_takes_dependents_and_keeps_the_other_outputs(String option) throws IOException {
        String outputs = Stream.of("a", "b")
                .map("output \"%1$s\" { value = fake_object.%1$s.id }\n"::formatted)
                .collect(Collectors.joining());
        project.write(object("a", "a") + object("b", "b") + object("c", "c", "target = fake_object.b.id") + outputs)
                .apply();
        assertThat(project.run(0, "destroy", "-auto-approve", option)).contains("it is selected for destruction");
        assertThat(provider.objects()).hasSize(1);
        assertThat(project.run(0, "output")).contains("a = ").doesNotContain("b = ");
    }

    @Test
    void a_replaced_host_is_drained_and_takes_only_what_lives_on_it() throws IOException {
        String topology =
                SWARM + "directory \"data\" { path = \"/srv\" }\n" + object("dns", "dns", "target = host.w.id");
        project.write(topology).apply();
        provider.changes().clear();
        assertThat(project.apply("-target=host.w", "-replace=host.w"))
                .contains("Drain", "Join w", "directory.data[\"w\"] must be replaced", LEFT_OUT);
        assertThat(provider.changes()).isEmpty();
        project.apply();
        project.assertNoChanges();
    }

    @ParameterizedTest
    @ValueSource(strings = {"volume.db", "service.db"})
    void a_backup_moves_with_its_volume(String target) throws IOException {
        project.environment.put("SKEP_VAR_password", "a-long-password");
        String topology = SWARM + """
                variable "password" { sensitive = true }
                volume "db" {
                  host = host.w
                  backup {
                    repository = "s3:https://backups.example/db"
                    password   = var.password
                  }
                }
                service "db" {
                  image = "db:1"
                  mount {
                    type   = "volume"
                    source = volume.db.name
                    target = "/data"
                  }
                }
                """;
        project.write(topology).apply();
        assertThat(project.run(0, "plan", "-target=host.w", "-replace=host.w")).contains("volume.db: w -> m -> w");
        project.write(topology.replace("host = host.w", "host = host.m"));
        assertThat(project.run(0, "plan", "-exclude=backup.db")).contains(LEFT_OUT, "backup.db");
        project.apply("-target=" + target);
        project.run(0, "plan", "-target=backup.db", "-detailed-exitcode");
    }

    @Test
    void a_stack_stands_for_what_it_declares() throws IOException {
        String stacks = SWARM
                + "stack \"shop\" { compose = \"compose.yaml\" }\nstack \"shop-test\" { compose = \"compose.yaml\" }\n";
        project.write("compose.yaml", "services: { web: { image: 'web:1' }, db: { image: 'db:1' } }")
                .write(stacks)
                .apply();
        project.write("compose.yaml", "services: { web: { image: 'web:2' } }");
        assertThat(project.run(0, "plan", "-target=stack.shop"))
                .contains("service.shop_web will be updated", "service.shop_db will be destroyed")
                .doesNotContain("# service.shop-test");
        project.write("named/main.hcl", "stack \"s\" {\nname = \"legacy\"\ncompose = \"compose.yaml\"\n}")
                .write(stacks + "module \"named\" { source = \"./named\" }");
        assertThat(project.run(0, "plan", "-target=module.named")).contains("service.legacy_web");
        assertThat(project.run(0, "plan", "-exclude=stack.shop"))
                .contains("# service.shop-test_web", "~ service.shop_web")
                .doesNotContain("# service.shop_");
    }

    @Test
    void a_service_follows_its_replaced_network_and_the_plan_says_so() throws IOException {
        String topology = SWARM + """
                network "front" { mtu = 1400 }
                service "web" {
                  image    = "web:1"
                  networks = [network.front]
                }
                """;
        project.write(topology).apply();
        assertThat(project.write(topology.replace("1400", "1300")).apply("-target=network.front"))
                .contains("WILL BE DOWN: web (briefly: rolling update;");
        project.assertNoChanges();
    }

    @Test
    void an_output_that_needs_a_resource_which_is_left_out_keeps_its_value() throws IOException {
        project.write(object("a", "a") + "output \"names\" { value = [fake_object.a.name] }\n")
                .apply();
        project.write(object("a", "a") + object("b", "b") + object("c", "c") + """
                output "names" { value = [fake_object.a.name, fake_object.c.id] }
                output "ids" { value = { b = fake_object.b.id, c = fake_object.c.id } }
                output "b" { value = fake_object.b.id }
                """);

        String applied = project.apply("-target=fake_object.b");

        assertThat(applied.substring(applied.lastIndexOf("Outputs:")))
                .contains("b = ")
                .doesNotContain("known after apply", "ids", "names");
        assertThat(project.run(0, "output")).contains("names = [\"a\"]");
        assertThat(project.apply("-target=fake_object.b"))
                .contains("No changes.")
                .doesNotContain("known after apply");
        project.apply();
        assertThat(project.run(0, "output")).contains("ids = {");
    }
}
