package io.skep.cli.acceptance.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ignore_changes} names in a host setting stays as it is, judged by a lab host's files. */
@Tag("slow")
@Tag("hosts")
class IgnoredSettingsTest {

    private static final String HOST = """
            skep { name = "ignoring" }
            variable "token" { sensitive = true }
            host "a" { driver "lab" { system = "debian:trixie" } }
            """;

    private static final String SETTINGS = """
            file "text" { path = "/srv/text"  content = ""  mode = "0MODE"  lifecycle { ignore_changes = [content] } }
            file "secret" { path = "/srv/secret"  content = var.token  mode = "0MODE"  lifecycle { ignore_changes = [content] } }
            file "binary" { path = "/srv/binary"  content = ""  mode = "0MODE"  lifecycle { ignore_changes = [content] } }
            file "large" { path = "/srv/large"  content_base64 = "AA=="  mode = "0MODE"  lifecycle { ignore_changes = [content] } }
            file "link" { path = "/srv/link"  content = ""  lifecycle { ignore_changes = [content] } }
            file "all" { path = "/srv/all"  content = ""  mode = "0MODE"  owner = "admin"  lifecycle { ignore_changes = all } }
            file "filled" { path = "/srv/filled"  content = var.token  mode = "0MODE"  lifecycle { ignore_changes = [content] } }
            file "unused" { path = "/srv/unused"  content = "seed"  lifecycle { ignore_changes = [content] } }
            file "managed" { path = "/srv/managed"  content = "skep"  mode = "0600"  lifecycle { ignore_changes = [mode] } }
            directory "d" { path = "/srv/d"  owner = "admin"  mode = "0700"  lifecycle { ignore_changes = [owner, mode] } }
            user "ann" {
              keys   = ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnA"]
              groups = ["adm"]
              sudo   = true
              shell  = "/bin/false"
              lifecycle { ignore_changes = [keys, groups, sudo, shell] }
            }
            unit "agent" { content = "[Service]\\nExecStart=/bin/false\\n"  lifecycle { ignore_changes = [content, enabled, running] } }
            package "p" { names = ["bash", "tree"]  lifecycle { ignore_changes = [names] } }
            sysctl "s" {
              values = { "net.ipv4.tcp_fin_timeout" = "MODE", "net.ipv4.tcp_keepalive_time" = "MODE" }
              lifecycle { ignore_changes = [values["net.ipv4.tcp_fin_timeout"]] }
            }
            mount "m" { path = "/mnt/m"  device = "tmpfs"  type = "tmpfs"  options = "size=1m"  lifecycle { ignore_changes = [options] } }
            """;

    private static final String PREPARE = """
            cd /srv; mkdir d /mnt/m
            for name in text secret all managed; do echo theirs > $name; done
            printf '\\377\\0' > binary; head -c 5000000 /dev/urandom > large; ln -s all link
            useradd -m -s /bin/sh ann
            printf '[Service]\\nExecStart=/bin/sleep 999\\n[Install]\\nWantedBy=multi-user.target\\n' > /etc/systemd/system/agent.service
            echo 'tmpfs /mnt/m tmpfs size=2m 0 0' >> /etc/fstab; mount /mnt/m; systemctl daemon-reload
            """;

    private static final String IGNORED = """
            cd /srv; sha256sum text secret binary large all /etc/systemd/system/agent.service; stat -c '%n %i' text binary
            readlink link; stat -c '%n %U %a' all managed d; id ann; getent passwd ann; ls -A ~ann /etc/sudoers.d
            systemctl is-active agent; systemctl is-enabled agent; command -v tree
            cat /proc/sys/net/ipv4/tcp_fin_timeout; grep /mnt/m /etc/fstab /proc/mounts
            """;

    @TempDir
    private Path root;

    private final Lab lab = new Lab("ignoring");

    private List<String> sh(String script) throws InterruptedException {
        return lab.exec("a", "sh", "-c", script);
    }

    @Test
    void ignored_fields_survive_the_first_apply_an_update_and_the_removal() throws Exception {
        Example example = Example.fromText(HOST, "ignoring", root);
        Path settings = example.directory().resolve("settings.hcl");
        Skep skep = example.skep(Map.of("SKEP_VAR_token", "first-token"));
        try {
            skep.succeed("apply", "-auto-approve");
            sh(PREPARE);
            List<String> before = sh(IGNORED);
            Files.writeString(settings, SETTINGS.replace("MODE", "600"));
            skep.succeed("apply", "-auto-approve");
            assertThat(sh(IGNORED)).isEqualTo(before);
            assertThat(sh("cd /srv; stat -c %a text; cat filled managed unused"))
                    .containsExactly("600", "first-tokenskepseed");

            sh("cd /srv; for name in text secret binary large filled managed; do echo edited >> $name; done");
            before = sh(IGNORED);
            Files.writeString(settings, SETTINGS.replace("MODE", "640"));
            skep.succeed("apply", "-auto-approve");
            skep.succeed("plan", "-detailed-exitcode");
            assertThat(sh(IGNORED)).isEqualTo(before);
            assertThat(sh("cd /srv; stat -c %a large; cat filled /proc/sys/net/ipv4/tcp_keepalive_time"))
                    .containsExactly("640", "first-tokenedited", "640");
            assertThat(skep.succeed("state", "pull")).doesNotContain("edited");

            sh("echo edited >> /srv/managed");
            Files.delete(settings);
            assertThat(skep.succeed("apply", "-auto-approve"))
                    .contains(
                            "the file stays, because",
                            "changes made to its content on the host are lost",
                            "cannot be undone")
                    .doesNotContain("edited");
            assertThat(sh(IGNORED)).isEqualTo(before);
            assertThat(sh("cd /srv; stat -c %a text; cat filled managed; test ! -e unused"))
                    .containsExactly("640", "first-tokenedited", "theirs");
        } finally {
            lab.removeAll();
        }
    }

    @Test
    void content_that_an_earlier_release_ignored_is_neither_shown_nor_lost() throws Exception {
        Example example = Example.fromText(HOST, "ignoring", root);
        Skep skep = example.skep(Map.of("SKEP_VAR_token", "unused"));
        try {
            skep.succeed("apply", "-auto-approve");
            checkFilesOfAnEarlierRelease(skep, example.directory().resolve("settings.hcl"));
        } finally {
            lab.removeAll();
        }
    }

    /** Release 0.3.0 recorded neither what it wrote nor what was ignored, which adding the lifecycle later imitates. */
    private void checkFilesOfAnEarlierRelease(Skep skep, Path settings) throws Exception {
        String blocks = """
                file "acme" { path = "/srv/acme"  content = ""  lifecycle { ignore_changes = [content] } }
                file "over" { path = "/srv/over"  content = ""  lifecycle { ignore_changes = [content] } }
                unit "app" { content = "[Service]\\nExecStart=/bin/sleep 999\\n[Install]\\nWantedBy=multi-user.target\\n"  lifecycle { ignore_changes = [content] } }
                directory "e" { path = "/srv/e"  mode = "0750"  lifecycle { ignore_changes = [owner, mode] } }
                sysctl "s" { values = { "net.ipv4.tcp_fin_timeout" = "31" }  lifecycle { ignore_changes = [values] } }
                sysctl "t" { values = { "net.ipv4.tcp_syn_retries" = "4" } }
                file "motd" { path = "/srv/motd"  content = "skep" }
                """;
        sh("mkdir /srv/e; echo original > /srv/over");
        Files.writeString(settings, blocks.replaceAll("lifecycle \\{[^}]*}", ""));
        skep.succeed("apply", "-auto-approve");
        sh("""
                rm /var/lib/skep/settings/*/*/written; touch -d '1 hour ago' /var/lib/skep/settings/*/*/claimed
                for name in /srv/acme /srv/over /etc/systemd/system/app.service; do echo '# CANARY' >> $name; done
                echo by hand > /srv/motd; chown nobody /srv/e; chmod 700 /srv/e; echo 45 > /proc/sys/net/ipv4/tcp_fin_timeout
                """);

        Files.delete(settings);
        assertThat(skep.succeed("plan"))
                .containsPattern("(?s)cannot be undone.*file.acme.*unit.app")
                .doesNotContain("CANARY");

        Files.writeString(settings, blocks.replace("\"skep\"", "\"by hand\\n\""));
        assertThat(skep.succeed("plan"))
                .contains("update the state, and change no resource")
                .doesNotContain("CANARY");
        assertThat(skep.succeed("plan", "-destroy", "-target=file.acme"))
                .contains("the file stays")
                .doesNotContain("CANARY", "cannot be undone");
        sh("echo 5 > /proc/sys/net/ipv4/tcp_syn_retries");
        assertThat(skep.succeed("apply", "-refresh-only", "-auto-approve"))
                .contains("file.motd[\"a\"] has changed")
                .doesNotContain("CANARY", "by hand");
        assertThat(skep.succeed("plan")).contains("1 to change").doesNotContain("CANARY");
        assertThat(skep.succeed("state", "pull")).doesNotContain("CANARY");

        Files.delete(settings);
        String removal = skep.succeed("plan", "-out=removal.plan");
        assertThat(removal).doesNotContain("CANARY");
        assertThat(removal.substring(removal.indexOf("cannot be undone")))
                .contains("file.motd")
                .doesNotContain("file.acme", "unit.app");
        assertThat(settings.resolveSibling("removal.plan")).content().doesNotContain("CANARY");
        skep.succeed("apply", "removal.plan");
        assertThat(sh("""
                cd /srv; cat acme over /var/lib/skep/settings/file/*.earlier.*/over; tail -n 1 /etc/systemd/system/app.service
                stat -c '%U %a' e; cat /proc/sys/net/ipv4/tcp_fin_timeout; test ! -e motd
                """)).containsExactly("# CANARY", "# CANARY", "original", "# CANARY", "nobody 700", "45");
    }
}
