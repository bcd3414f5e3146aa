package io.skep.cli.scenarios.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.cli.scenarios.random.SettingScenarios;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.plans.fake.FakePace;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.warning.PlanWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans and applies host settings on the simulated fleet. The scripts themselves are tested on real hosts. */
@Tag("long")
class HostSettingsTest {

    private static final String MOTD = "file \"motd\" { path = \"/etc/motd\"  content = \"hello\\n\" }\n";

    @TempDir
    private Path directory;

    @Test
    void every_kind_converges_in_its_order_and_follows_a_replaced_host() throws IOException {
        Fleet fleet = new Fleet(directory, SettingScenarios.EVERY_KIND.replace("%s", "1"));
        fleet.runSuccessfully("plan", "-detailed-exitcode");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve", "-replace=host.w[1]"))
                .containsSubsequence(
                        "Create host w-1",
                        "Configure package",
                        "Configure user",
                        "Configure sysctl",
                        "Configure swap",
                        "Configure mount",
                        "Configure directory",
                        "Configure file",
                        "Install Docker Engine",
                        "Configure unit",
                        "Run command",
                        "Join")
                .doesNotContain("Undo", "on w-0");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void hosts_are_selected_by_address_role_or_label_and_know_themselves() throws IOException {
        Fleet fleet = new Fleet(directory, """
                file "address" { hosts = [host.w[1]]  path = "/a"  content = "${upper(self.name)} ${self.role} ${self.address}" }
                file "role" { hosts = ["role=manager"]  path = "/r"  content = self.name }
                file "label" { hosts = ["label=zone=a"]  path = "/l"  content = self.labels.zone }
                file "none" { hosts = []  path = "/n"  content = "" }
                """);
        assertThat(fleet.world.file("w-1", "/a")).get().asString().matches("W-1 worker [0-9.]+");
        assertThat(fleet.runSuccessfully("state", "list")).contains("file.address[\"w-1\"] file.role[\"m\"] host.");
        String hostOutput = fleet.runSuccessfully("validate");
        ExpectedWarnings.assertRaised(PlanWarnings.SELECTOR_MATCHES_NO_HOST, hostOutput);
        assertThat(hostOutput).contains("lists \"label=zone=a\" in \"hosts\", but no host matches");

        fleet.edit("role = \"worker\"", "role = \"worker\"  labels = { zone = count.index == 0 ? \"a\" : \"b\" }");
        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(fleet.world.file("w-0", "/l")).contains("a");
        assertThat(fleet.world.file("w-1", "/l")).isEmpty();
    }

    @Test
    void the_plan_hides_an_earlier_file_which_a_removal_restores() throws IOException {
        Fleet fleet = new Fleet(directory, "# here");
        fleet.world.write("m", "/etc/motd", "earlier\n");
        fleet.world.write("m", "/etc/issue", "other\n");
        fleet.edit("# here", MOTD);
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("file.motd[\"m\"] will be updated in place", "(sensitive value) ->");

        fleet.world.write("w-0", "/etc/motd", "edited\n");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("changed outside of skep", "(sensitive value) ->");

        fleet.edit("/etc/motd", "/etc/issue");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("content_at_new_path", "(sensitive value) ->");
        assertThat(fleet.world.file("m", "/etc/motd")).contains("earlier\n");
        assertThat(fleet.world.file("w-0", "/etc/motd")).isEmpty();
    }

    @Test
    void binary_content_is_abbreviated_and_an_unread_host_is_named() throws IOException {
        Fleet fleet = new Fleet(directory, "# here");
        fleet.edit("# here", "file \"logo\" { path = \"/logo\"  content_base64 = \"" + "AAAA".repeat(100) + "\" }");
        assertThat(fleet.runSuccessfully("plan"))
                .contains("AAAA... (400 characters, digest ")
                .doesNotContain("AAAA".repeat(5));

        fleet.edit("swarm {}", "host \"bare\" { driver \"simulated\" {} }");
        fleet.runSuccessfully("apply", "-auto-approve", "-target=host.bare");
        fleet.world.cut("bare", Duration.ofHours(1));
        assertThat(fleet.runSuccessfully("plan")).contains("The plan does not show what is already on bare");
    }

    @Test
    void content_that_an_earlier_release_copied_into_the_state_is_not_shown() throws IOException {
        String file = "file \"f\" { path = \"/f\"  content = \"\" }";
        String ignoring = file.replace("}", "lifecycle { ignore_changes = [content] } }");
        Fleet fleet = new Fleet(directory, file);
        fleet.world.write("m", "/f", "CANARY");
        fleet.runSuccessfully("apply", "-auto-approve", "-refresh-only");
        fleet.edit(file, ignoring);
        assertThat(fleet.runSuccessfully("plan", "-destroy")).doesNotContain("CANARY");
        fleet.runSuccessfully("apply", "-auto-approve", "-refresh-only");
        fleet.edit(ignoring, "");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).doesNotContain("CANARY", "cannot be undone");

        assertThat(fleet.world.file("m", "/f")).contains("CANARY");
    }

    @Test
    void a_renamed_block_keeps_its_file() throws IOException {
        Fleet fleet = new Fleet(directory, MOTD);

        fleet.edit("file \"motd\"", "file \"greeting\"");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("file.greeting manages it now")
                .doesNotContain("Undo", "will be destroyed");
        assertThat(fleet.world.file("m", "/etc/motd")).contains("hello\n");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            file "next" { path = "/env"  content = "public" }
            line "next" { path = "/env"  match = "^password"  absent = true }
            """)
    void a_block_that_follows_a_sensitive_one_does_not_print_its_content(String next) throws IOException {
        Files.writeString(directory.resolve("secret.txt"), "password=CANARY\n");
        String first = "file \"env\" { path = \"/env\"  content = sensitive(file(\"secret.txt\")) }";
        Fleet fleet = new Fleet(directory, first);
        fleet.edit(first, next);

        assertThat(fleet.runSuccessfully("plan", "-out=next.plan"))
                .contains(".next[")
                .doesNotContain("CANARY");
        assertThat(directory.resolve("next.plan")).content().doesNotContain("CANARY");
    }

    @Test
    void a_path_passes_between_kinds_as_it_is() throws IOException {
        String path = "/etc/systemd/system/nap.service";
        String file = "file \"nap\" { path = \"" + path + "\"  content = \"text\" }\nunit \"nap\" {}";
        String unit = "unit \"nap\" { content = \"text\" }";
        Fleet fleet = new Fleet(directory, file);
        for (List<String> edit : List.of(List.of(file, unit), List.of(unit, file))) {
            fleet.edit(edit.getFirst(), edit.getLast());
            assertThat(fleet.runSuccessfully("apply", "-auto-approve")).doesNotContain("Undo");
            assertThat(fleet.world.file("m", path)).contains("text");
            fleet.runSuccessfully("plan", "-detailed-exitcode");
        }
        fleet.edit(file, "");
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(fleet.world.file("m", path)).isEmpty();
    }

    @Test
    void a_file_that_is_only_created_keeps_its_content_and_may_have_lines() throws IOException {
        Fleet fleet = new Fleet(directory, "# here");
        fleet.world.write("m", "/conf", "CANARY\n");
        fleet.edit("# here", """
                file "seed" { path = "/conf"  content = "seed\\n"  create_only = true }
                line "name" { path = "/conf"  match = "^name="  content = "name=${self.name}" }
                """);
        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).doesNotContain("CANARY");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
        assertThat(fleet.world.file("m", "/conf")).contains("CANARY\nname=m\n");
        assertThat(fleet.world.file("w-0", "/conf")).contains("seed\nname=w-0\n");
    }

    @Test
    void spellings_with_one_meaning_change_nothing_and_a_script_that_cannot_run_draws_a_warning() throws IOException {
        String plain = """
                directory "d" { path = "/srv/media"  owner = "1000"  group = "1000" }
                sysctl "s" { values = { "net.ipv4.conf.eth0/1.forwarding" = 1 } }
                """;
        Fleet fleet = new Fleet(directory, plain);
        fleet.edit(plain, """
                directory "d" { path = "/srv/media/"  owner = "1000:1000" }
                sysctl "s" { values = { "net/ipv4/conf/eth0.1/forwarding" = 1 } }
                # here
                """);
        fleet.runSuccessfully("plan", "-detailed-exitcode");

        fleet.edit("# here", "file \"f\" { path = \"/job\"  content = \"#!/bin/sh\\r\\n\" }");
        assertThat(fleet.runExpecting(1, "validate")).contains("Windows line ends");
    }

    @Test
    void a_change_rolls_through_the_hosts_and_stops_at_a_failure() throws IOException {
        Fleet fleet = new Fleet(directory, "package \"tools\" { names = [\"jq\"] }");
        fleet.edit("\"jq\"", "\"rsync\"");
        fleet.world.fillDisk("w-1", true);

        assertThat(fleet.runExpecting(6, "apply", "-auto-approve", "-skip-preflight"))
                .containsSubsequence("tools on w-0: done", "tools on w-1", "No space left")
                .doesNotContain("tools on m ...");

        fleet.world.repair();
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(fleet.world.file("w-1", "/var/lib/skep/settings/package/jq")).isEmpty();
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"restart = [\"docker\"] | restarting the engine", "reboot = true | rebooting"})
    void a_restart_of_the_engine_or_host_drains_one_node_at_a_time(String field, String action) throws IOException {
        String block = MOTD.replace(" }", "  " + field + " }");
        Fleet fleet = new Fleet(directory, block);
        fleet.runSuccessfully("plan", "-detailed-exitcode");

        fleet.edit("hello", "goodbye");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .containsSubsequence(
                        "because file.motd changes",
                        "Drain",
                        "/etc/motd on w-0",
                        "Restart Docker Engine or reboot w-0",
                        "Drain",
                        "/etc/motd on w-1",
                        "/etc/motd on m");

        fleet.edit(field, field + "  batch = 2");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).doesNotContain("Drain", "Configure file", action);

        fleet.edit("goodbye", "later");
        fleet.runSuccessfully("apply", "-auto-approve", "-target=file.motd");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).contains("restart_due", "Drain");

        fleet.edit("path = ", "hosts = [\"role=manager\"]  path = ");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .containsSubsequence("Drain", "Undo file /etc/motd on w-0", "Restart Docker Engine or reboot w-0");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_share_outlasts_its_clients_drain_and_is_lost_only_with_its_server() throws IOException {
        Fleet fleet = new Fleet(directory, """
                host "storage" { driver "simulated" {} }
                file "exports" { hosts = [host.storage]  path = "/etc/exports"  content = join(" ", host.w[*].address) }
                mount "media" { hosts = ["host.w"]  path = "/media"  device = "${host.storage.address}:/srv"  type = "nfs" }
                directory "photos" { hosts = ["host.w"]  path = "/media/photos" }
                service "web" {
                  image       = "web:1"
                  constraints = ["node.role==worker"]
                  mount { type = "bind"  source = "/media/photos"  target = "/photos" }
                }
                """);
        assertThat(fleet.runSuccessfully("plan", "-replace=host.w[0]")).doesNotContain("the bind mount");
        assertThat(fleet.runSuccessfully("plan", "-replace=host.storage", "-accept=local-data-lost"))
                .containsSubsequence("cannot be undone", "/media/photos", "storage");

        fleet.edit("count = 2", "count = 1");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .containsSubsequence("Drain w-1: done", "/etc/exports on storage ...", "Make w-1 leave");

        fleet.edit("mount \"media\"", "# ");
        assertThat(fleet.runSuccessfully("plan")).contains("it uses /media, but mount.media is removed");
    }

    @Test
    void depends_on_overrides_the_order_of_kinds() throws IOException {
        Fleet fleet = new Fleet(directory, MOTD + "# here");
        fleet.edit("# here", """
                package "late" { names = ["a"]  depends_on = [command.early] }
                command "early" { check = ["true"]  run = ["true"]  depends_on = [file.motd] }
                """);
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .containsSubsequence("command early on m: done", "package late on m ...");

        fleet.edit("hello", "goodbye");
        assertThat(fleet.runSuccessfully("plan")).contains("checked again after file.motd");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            file "a" { path = "/a"  content = ""  mode = "0694" }                | "0694" in "mode" is not an octal mode
            file "a" { path = "/a"  content = ""  owner = "a:b"  group = "c" }                | a group goes in "group"
            file "a" { path = "/a/../b"  content = "" }                          | is not an absolute path
            file "a" { path = "/a" }                                             | Set exactly one of
            file "a" { path = "/a"  content_base64 = "%" }                       | not valid Base64
            file "a" { path = "/a"  content = ""  validate = ["true"] }          | needs %s
            file "a" { path = "/etc/docker/daemon.json"  content = "" }          | in its engine block
            file "a" { path = "/a"  content = ""  reload = ["containerd"] }      | drains the node first
            file "a" { path = "/a"  content = ""  hosts = ["role=boss"] }        | selects no hosts
            file "a" { path = "/a"  content = ""  hosts = [host.m.address] }     | must be known before apply
            directory "a" { path = "/etc/motd" }                                 | is also managed by directory.a
            directory "a" { path = "/${self.name}/.." }                          | "/w-0/.." in "path"
            file "a" { path = "/a"  absent = true  content = "" }                | has no meaning with absent = true
            package "a" { names = ["openssh-server"]  absent = true }            | that skep can do without
            line "a" { path = "/etc/motd"  content = "b" }                       | edits this file too
            line "a" { path = "/a"  content = "b"  match = "(" }                 | is not a regular expression
            line "a" { path = "/a"  content = "b"  match = "^#?" }               | matches every line
            line "a" { path = "/a"  content = self.address }                     | Set "match"
            swap "a" { size = "1g" } line "a" { path = "/etc/fstab"  match = " swap "  absent = true } | edits this file too
            download "a" { path = "/a"  url = "https://a.test/a"  sha256 = "1" } | is not a SHA-256
            unit "a" { content = "b" } file "a" { path = "/etc/systemd/system/a.service"  content = "" } | is also managed by
            mount "a" { path = "/a"  device = "sdb" }                            | is not a device's path
            mount "a" { path = "/a"  device = "10.0.0.5"  type = "nfs" }         | is not an export
            swap "a" { size = "1000b" }                                          | whole number of MiB
            user "a" { keys = ["-----BEGIN OPENSSH PRIVATE KEY-----"] }          | Use the .pub file
            package "a" { names = ["--force"] }                                  | is not a package's name
            package "a" { names = ["docker.io"] }                                | engine block
            package "a" { names = ["a"]  repository { url = "https://a.test" } } | either its "key"
            unit "a" { content = "[Timer]" }                                     | the unit's suffix
            file "a" { path = "/a"  content = self.labels.zone }                 | file.a["m"] (main.hcl:4:1)
            swap "a" { size = "1g" } file "a" { path = "/etc/fstab"  content = "" } | edits this file too
            module "a" { source = "skep/nfs"  server = host.m  clients = []  exports = { a = { path = "/a", ownr = "1" } } } | Did you mean "owner"
            unit "docker" {}                                                     | The engine block manages this unit
            sysctl "a" { values = { "../x" = "1" } }                             | is not a key
            command "a" { check = []  run = ["true"] }                           | must name a program
            """)
    void a_mistake_is_refused_by_validate(String block, String message) throws IOException {
        Files.writeString(
                directory.resolve("main.hcl"),
                "host \"m\" { driver \"simulated\" {} }\nhost \"w-0\" { driver \"simulated\" {} }\n" + MOTD
                        + block.replaceAll("} (file|line)", "}\n$1"));

        SimulatedSkep.RunResult result = new SimulatedSkep(directory, new FakePace()).run("validate");

        assertThat(result.exit()).as(result.out()).isEqualTo(1);
        assertThat(result.out() + result.err()).containsIgnoringWhitespaces(message);
    }

    @Test
    void a_line_break_in_the_content_of_a_line_is_one_error() throws IOException {
        Files.writeString(directory.resolve("main.hcl"), """
                host "m" { driver "simulated" {} }
                line "a" { path = "/a"  content = "b\\nc" }
                """);

        assertThat(new SimulatedSkep(directory, new FakePace()).run("validate").err())
                .containsOnlyOnce("Error")
                .contains("must be one line");
    }
}
