package io.skep.cli.acceptance.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.OwnKernelHost;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes bare lab hosts to a swarm with every kind of host setting. Swap and the disk are on the host with a kernel of its own. */
@Tag("slow")
@Tag("kernels")
class WholeHostTest {

    private static final String TOPOLOGY = """
            skep { name = "wholehost" }
            variable "token" { sensitive = true }
            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }
            host "node" {
              for_each = { boss = "manager", hand = "worker", disk = "worker" }
              driver "lab" {
                system = "debian:trixie"
                kernel = each.key == "disk" ? "own" : "shared"
              }
              engine { preload = [archive.web.file] }
              swarm { role = each.value  labels = { job = each.key } }
            }
            package "tools" { names = ["tree", "e2fsprogs"] }
            user "deploy" { keys = [file("deploy.pub")]  sudo = true  groups = ["docker"] }
            sysctl "search" { hosts = ["label=job=disk"]  values = { "vm.max_map_count" = "262144" } }
            command "disk" {
              hosts = ["label=job=disk"]
              check = ["losetup", "/dev/loop5"]
              run   = ["sh", "-c", "modprobe loop; truncate -s 96M /var/tmp/disk && losetup /dev/loop5 /var/tmp/disk"]
            }
            mount "data" { hosts = ["label=job=disk"]  path = "/data"  device = "/dev/loop5"  depends_on = [command.disk] }
            swap "extra" { hosts = ["label=job=disk"]  path = "/data/swap"  size = "16m"  depends_on = [mount.data] }
            directory "media" { hosts = ["role=worker"]  path = "/srv/media"  owner = "deploy"  mode = "0750" }
            file "agent" { path = "/etc/agent.conf"  content = "${self.name} ${var.token}"  restart = ["agent"] }
            unit "agent" { content = "[Service]\\nExecStart=/bin/sleep infinity\\n[Install]\\nWantedBy=multi-user.target\\n" }
            file "engine" {
              hosts   = [host.node["hand"]]
              path    = "/etc/systemd/system/docker.service.d/mine.conf"
              content = "[Service]\\nEnvironment=ROUND=1\\n"
              restart = ["docker.service"]
            }
            service "web" {
              image             = "web:1"
              args              = ["sleep", "9999"]
              mode              = "global"
              constraints       = ["node.role==worker"]
              stop_grace_period = "1s"
              resolve_image     = "never"
              mount { type = "bind"  source = directory.media.path  target = "/media" }
            }
            """;

    private static final String MACHINE = """
            skep { name = "wholehost-machine" }
            host "old" { driver "lab" { system = "debian:trixie" } }
            """;

    private static final String ADOPTED = """
            skep { name = "adopted" }
            host "old" {
              name = "old"
              driver "generic" { address = "old"  user = "ann"  ssh_config = "../wholehost-machine/.skep/ssh_config" }
            }
            file "motd" { path = "/etc/motd"  content = "hello\\n" }
            # more
            """;

    private static final String TOKEN = "canary-of-the-agent";

    @TempDir
    private Path root;

    @Test
    void one_apply_sets_up_every_kind_and_another_repairs_them() throws Exception {
        Example example = Example.fromText(TOPOLOGY, "wholehost", root);
        Files.writeString(
                example.directory().resolve("deploy.pub"),
                "\uFEFFssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnA ann\r\n\r\n");
        Skep skep = example.skep(Map.of("SKEP_VAR_token", TOKEN));
        OwnKernelHost disk = new OwnKernelHost(example, "disk");
        OwnKernelHost hand = new OwnKernelHost(example, "hand");
        try {
            assertThat(skep.succeed("apply", "-auto-approve")).doesNotContain(TOKEN, "cannot come before");
            skep.succeed("plan", "-detailed-exitcode");
            assertThat(disk.exec("stat -c %a /etc/agent.conf; cat /etc/agent.conf"))
                    .containsExactly("600", "disk " + TOKEN);
            assertThat(disk.exec("systemctl show -p Requires docker").getFirst())
                    .contains("data.mount");

            disk.exec("""
                    set -e
                    echo precious > /data/kept
                    dpkg -r tree
                    gpasswd -d deploy docker
                    echo 65000 > /proc/sys/vm/max_map_count
                    swapoff /data/swap
                    sed -i '/ \\/data /d' /etc/fstab
                    chmod 777 /srv/media
                    echo edited > /etc/agent.conf
                    systemctl stop agent
                    """);
            assertThat(skep.succeed("apply", "-auto-approve").split("skep will perform", 2)[0])
                    .contains(
                            "package.tools[",
                            "user.deploy[",
                            "sysctl.search[",
                            "swap.extra[",
                            "mount.data[",
                            "directory.media[",
                            "file.agent[",
                            "unit.agent[")
                    .doesNotContain(TOKEN, "edited", "\"hand\"", "formatted");
            skep.succeed("plan", "-detailed-exitcode");

            example.edit("ROUND=1", "ROUND=2");
            assertThat(skep.succeed("apply", "-auto-approve"))
                    .containsSubsequence("Drain", "mine.conf on hand", "Restart Docker Engine or reboot hand");
            assertThat(hand.exec("tr '\\0' '\\n' < /proc/$(pidof dockerd)/environ"))
                    .contains("ROUND=2");

            disk.exec("truncate -s 8M /var/tmp/raw && echo data | dd of=/var/tmp/raw conv=notrunc");
            for (String mistake : List.of("device = \"/var/tmp/raw\"", "device = \"/dev/loop5\"  type = \"xfs\"")) {
                String block = "mount \"other\" { hosts = [\"label=job=disk\"]  path = \"/other\"  " + mistake + " }";
                example.append(block);
                assertThat(refusal(skep)).contains("never formats a device with data");
                example.edit(block, "");
            }

            for (String block : List.of("mount \"data\"", "swap \"extra\"")) {
                example.edit(block + " { hosts = [\"label=job=disk\"]", block + " { hosts = []");
            }
            skep.succeed("apply", "-auto-approve");
            assertThat(disk.exec(
                            "grep /data /etc/fstab /proc/mounts /proc/swaps; mount /dev/loop5 /mnt && cat /mnt/kept"))
                    .containsExactly("precious");
            assertThat(example.lab().services("boss")).containsEntry("web", "2/2");
        } finally {
            example.lab().removeAll();
        }
    }

    @Test
    void an_existing_host_is_checked_first_and_survives_a_lockout() throws Exception {
        Example machine = Example.fromText(MACHINE, "wholehost-machine", root);
        Example example = Example.fromText(ADOPTED, "adopted", root);
        Skep skep = example.skep();
        try {
            machine.skep().succeed("apply", "-auto-approve");
            machine.lab().exec("old", "sh", "-ec", """
                    useradd -m -p '*' ann
                    echo 'ann ALL=(ALL) NOPASSWD:ALL' > /etc/sudoers.d/ann
                    cp -r /root/.ssh /home/ann && chown -R ann /home/ann
                    echo earlier > /etc/motd
                    """);
            Await.that("SSH responds").untilAsserted(() -> new OwnKernelHost(machine, "old").exec("true"));
            assertThat(skep.succeed("apply", "-auto-approve"))
                    .contains("content = (sensitive value) -> \"hello\\n\"")
                    .doesNotContain("earlier");

            for (String mistake : List.of(
                    "directory \"a\" { path = \"/srv/a\"  owner = \"anne\" }",
                    "mount \"a\" { path = \"/srv/a\"  device = \"/dev/sdq\" }",
                    "file \"a\" { path = \"/srv/a\"  content = \"\"  restart = [\"ngnix\"] }")) {
                example.edit("# more", mistake);
                assertThat(refusal(skep))
                        .containsPattern("on old: there is no (user anne|device /dev/sdq|unit ngnix.service)");
                example.edit(mistake, "# more");
            }

            String lockout = "file \"sudo\" { path = \"/etc/sudoers.d/ann\"  content = \"# nothing\\n\" }";
            example.edit("# more", lockout);
            assertThat(skep.run("apply", "-auto-approve").text())
                    .containsIgnoringWhitespaces("locks skep out")
                    .contains("The change was undone");

            example.edit(lockout, "moved { from = host.old  to = host.new }");
            example.edit("host \"old\"", "host \"new\"");
            assertThat(skep.succeed("apply", "-auto-approve")).doesNotContain("Configure file", "changed outside");

            example.edit("\"hello\\n\"", "\"again\\n\"  reboot = true");
            assertThat(skep.succeed("apply", "-auto-approve")).contains("rebooting old");
            skep.succeed("plan", "-detailed-exitcode");

            skep.succeed("destroy", "-auto-approve");
            assertThat(machine.lab().exec("old", "cat", "/etc/motd")).containsExactly("earlier");
        } finally {
            machine.lab().removeAll();
        }
    }

    private static String refusal(Skep skep) throws InterruptedException {
        Result result = skep.run("plan");
        assertThat(result.exitCode()).as(result.text()).isEqualTo(8);
        return result.text().replaceAll("\\s+", " ");
    }
}
