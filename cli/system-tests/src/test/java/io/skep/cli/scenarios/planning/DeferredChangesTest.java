package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which changes a silent host blocks (guarantee 24). */
@Tag("long")
class DeferredChangesTest extends SilentHostFixture {

    private static final String DATABASE = """
            variable "password" { sensitive = true }
            volume "db" { host = host.c }
            secret "password" { value = var.password }
            service "db" {
              image         = "postgres:17"
              resolve_image = "never"
              secret { source = secret.password }
              mount {
                source = volume.db.name
                target = "/data"
              }
            }
            """;

    private volatile String rejectedHost = "";

    @BeforeEach
    void setPassword() {
        skep = skep.with(Map.of("SKEP_VAR_password", "password-one"));
    }

    @Test
    void a_release_and_a_new_service_go_out() throws IOException {
        declare(DATABASE);
        applyAndSilence();
        edit("web:1", "web:2");
        edit("# web", "replicas = 3");
        write("api.hcl", "service \"api\" {\n image = \"api:1\"\n resolve_image = \"never\"\n}\n");

        assertThat(apply(0)).contains("1 added, 1 changed, 0 destroyed.");

        assertThat(succeed("ps")).contains("web:2", "api:1");
        world.bringBack("c");
        assertNoChanges();
    }

    @Test
    void a_service_moves_away_from_the_silent_host() throws IOException {
        declare("");
        edit("# web", "host = host.c");
        applyAndSilence();
        edit("host = host.c", "host = host.a");

        apply(0);

        assertThat(succeed("ps")).containsPattern("web\\S* .* a .*running");
    }

    @Test
    void the_removal_of_the_silent_host_has_no_impact_on_a_service_that_has_left_it() throws IOException {
        declare("");
        edit("# web", "host = host.c\n mount { source = \"cache\"  target = \"/cache\"  read_only = true }");
        applyAndSilence();
        edit("host = host.c", "host = host.a");
        assertThat(apply(0)).contains("The data cannot be copied").doesNotContain("copy the data first");
        edit(manager("c"), "");

        assertThat(apply(0, "-lost=c")).doesNotContain("service.web", "local-data-left-behind");
    }

    @Test
    void a_server_joins_although_a_firewall_cannot_admit_it_yet() throws IOException {
        declare("");
        edit("# more", "firewall {}");
        applyAndSilence();
        write("d.hcl", manager("d").replace("manager", "worker").replace("# more", "firewall {}"));

        assertThat(deferred()).containsExactly("firewall.c");
        assertThat(apply(6)).contains("Join d", "~ firewall.c: the swarm's members change, and c does not answer.");

        assertThat(world.engine("d").member().state()).isEqualTo("active");
        assertCatchesUp();
    }

    @Test
    void a_setting_is_created_edited_and_removed_only_on_the_hosts_that_answer() throws IOException {
        declare(file("edited", "old") + file("removed", "old"));
        applyAndSilence();
        declare(file("edited", "new") + file("created", "new"));
        edit("web:1", "web:2");
        edit("# web", "depends_on = [file.edited, file.created]");

        assertThat(deferred()).containsExactly("file.created[\"c\"]", "file.edited[\"c\"]", "file.removed[\"c\"]");
        apply(6);

        assertThat(succeed("ps")).contains("web:2");
        assertThat(world.file("a", "/etc/edited")).contains("new");
        assertThat(world.file("c", "/etc/edited")).contains("old");
        assertCatchesUp();
        assertThat(world.file("c", "/etc/created")).contains("new");
        assertThat(world.file("c", "/etc/removed")).isEmpty();
    }

    @Test
    void a_setting_that_only_the_silent_host_gets_holds_back_its_dependents() throws IOException {
        declare("");
        applyAndSilence();
        declare(file("only", "new").replace("path", "hosts = [host.c]\n path"));
        edit("web:1", "web:2");
        edit("# web", "depends_on = [file.only]");

        assertThat(apply(6)).contains("holds back ~ service.web (image): it needs the change to file.only[\"c\"].");

        assertCatchesUp();
    }

    @Test
    void an_unchanged_sensitive_or_ignored_value_is_no_deferred_change() throws IOException {
        skep = skep.with(Map.of("SKEP_VAR_token", "first-token"));
        declare("variable \"token\" { sensitive = true }\n" + file("token", "${var.token}")
                + file("seed", "old").replace("path", "lifecycle { ignore_changes = [content] }\n path"));
        applyAndSilence();
        edit("\"old\"", "\"new\"");
        assertThat(deferred()).isEmpty();

        skep = skep.with(Map.of("SKEP_VAR_token", "second-token"));
        assertThat(deferred()).containsExactly("file.token[\"c\"]");
        assertThat(apply(6)).doesNotContain("first-token", "second-token");
    }

    @Test
    void a_node_gets_its_labels_without_the_drain_for_its_deferred_engine() throws IOException {
        declare("");
        applyAndSilence();
        editEngineOfC();
        assertThat(deferred()).containsExactly("engine.c", "node.c");

        edit("swarm { role = \"manager\" } # node c", "swarm {\n role = \"manager\"\n labels = { rack = \"1\" }\n}");
        assertThat(apply(6)).contains("1 changed, 0 destroyed, 1 deferred").doesNotContain("Drain");

        assertCatchesUp();
    }

    @Test
    void a_move_of_a_volume_holds_back_its_service_and_names_the_flag() throws IOException {
        declare(DATABASE);
        applyAndSilence();
        edit("host = host.c", "host = host.a");
        edit("postgres:17", "postgres:18");

        assertThat(apply(6)).contains("~ volume.db (host", "add -lost=c.", "holds back ~ service.db (image)");

        assertCatchesUp();
    }

    @Test
    void a_secret_is_rotated_and_its_old_version_stays_for_a_deferred_service() throws IOException {
        declare(DATABASE);
        edit("# web", "secret { source = secret.password }");
        applyAndSilence();
        edit("host = host.c", "host = host.a");
        skep = skep.with(Map.of("SKEP_VAR_password", "password-two"));

        assertThat(apply(6))
                .contains("Update service web", "secret.password~1: service.db still uses it.")
                .contains("0 to destroy, 3 deferred", "0 destroyed, 3 deferred");

        assertThat(deferred()).containsExactly("secret.password~1", "service.db", "volume.db");
        world.bringBack("c");
        assertThat(output(0, "plan")).contains("service.db", "1 to destroy").doesNotContain("outside of skep");
        assertCatchesUp();
    }

    @Test
    void what_a_deferred_service_still_uses_is_not_destroyed() throws IOException {
        declare(DATABASE);
        applyAndSilence();
        edit("host = host.c", "host = host.a");
        edit("secret { source = secret.password }", "");
        edit("secret \"password\" { value = var.password }", "");

        assertThat(apply(6)).contains("- secret.password: service.db still uses it.");

        assertCatchesUp();
    }

    @Test
    void what_refers_to_a_deferred_new_resource_waits_for_its_value() throws IOException {
        declare(DATABASE + "output \"db\" { value = \"${volume.db.name} on ${host.c.address}\" }\n");
        applyAndSilence();
        String recorded = succeed("output", "db");
        edit("host = host.c", "host = host.a");
        edit("postgres:17", "postgres:18");
        write("cache.hcl", """
                volume "cache" { host = host.c }
                network "cache" { depends_on = [volume.cache] }
                config "ids" { value = network.cache.network_id }
                output "cache" { value = "in ${network.cache.network_id}" }
                """);
        edit("web:1", "web:2");

        apply(6);

        assertThat(deferred()).contains("volume.cache", "network.cache", "config.ids");
        assertThat(succeed("output", "db")).isEqualTo(recorded);
        assertThat(succeed("output")).doesNotContain("cache");
        assertCatchesUp();
        assertThat(succeed("output", "cache")).contains("in ");
    }

    @Test
    void a_deferred_replacement_is_part_of_the_command_that_catches_up() throws IOException {
        declare(file("motd", "hello"));
        applyAndSilence();

        assertThat(apply(6, "-replace=file.motd[\"c\"]")).contains("apply '-replace=file.motd[\"c\"]'`");
    }

    @Test
    void a_silent_host_can_still_be_removed() throws IOException {
        declare("");
        applyAndSilence();
        edit(manager("c"), "");

        assertThat(apply(0, "-strict")).doesNotContain("Deferred");

        assertNoChanges();
    }

    @Test
    void a_host_that_has_only_settings_blocks_nothing_else() throws IOException {
        declare("host \"nas\" {\n driver \"simulated\" {}\n}\n"
                + file("motd", "old").replace("path", "hosts = [host.nas]\n path"));
        apply(0);
        world.takeDown("nas");
        edit("web:1", "web:2");
        edit("\"old\"", "\"new\"");

        assertThat(apply(6)).contains("1 changed, 0 destroyed, 1 deferred");
    }

    @Test
    void a_destroy_defers_nothing() throws IOException {
        declare(file("motd", "hello"));
        applyAndSilence();

        assertThat(succeed("destroy", "-auto-approve")).contains("Destroy complete!");
    }

    @Test
    void without_a_quorum_nothing_is_planned() throws IOException {
        declare("");
        applyAndSilence();
        world.takeDown("b");

        assertThat(output(1, "plan")).contains("Resource is unreachable");
    }

    @Test
    void a_host_that_rejects_the_login_is_not_silent() throws IOException {
        declare("");
        apply(0);
        rejectedHost = "c";

        assertThat(output(1, "plan")).contains("Resource is unreachable", "permission denied");
    }

    @Override
    public Fate fate() {
        return new Fate() {
            @Override
            public void before(String host, String operation) throws RemoteException {
                if (host.equals(rejectedHost) && operation.equals("look")) {
                    throw new RemoteException(host + ": permission denied", /* retryable= */ false);
                }
            }

            @Override
            public void after(String host, String operation) {}
        };
    }

    private static String file(String name, String content) {
        return "file \"%s\" {\n path = \"/etc/%s\"\n content = \"%s\"\n}\n".formatted(name, name, content);
    }
}
