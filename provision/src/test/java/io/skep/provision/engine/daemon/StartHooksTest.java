package io.skep.provision.engine.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.LocalShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the scripts in a real shell, with a directory in place of the host's root. */
@Tag("tools")
class StartHooksTest {

    private static final String SETTING = "run/sysctl.d/zz-docker-skep.conf";
    private static final String IMAGES_FILE = "etc/sysctl.d/60-gce-network-security.conf";

    @TempDir
    Path root;

    @BeforeEach
    void setUpHost() throws IOException {
        LocalShell shell = new LocalShell(root);
        shell.stub("systemctl", "true");
        shell.stub("findmnt", "echo /");
        shell.stub("ip6tables", "exit 3");
        shell.stub("iptables", """
                case $2 in
                  -C) shift 2; grep -qsxe "$*" %1$s/rules ;;
                  -I) shift 2; echo "$*" >> %1$s/rules ;;
                esac""".formatted(root));
        Files.createDirectories(root.resolve("run/systemd/system"));
        write("proc/sys/net/ipv4/ip_forward", "1");
        write("proc/sys/net/ipv6/conf/all/forwarding", "1");
        write("proc/net/if_inet6", "fe800000000000000000000000000001 03 40 20 80  docker0");
        write(IMAGES_FILE, "net.ipv4.ip_forward = 0");
    }

    @Test
    void overrides_the_images_file_that_doctor_would_name() throws Exception {
        assertThat(Forwarding.threat(run(Forwarding.FUNCTIONS + "say_forwarding_threats")))
                .hasValueSatisfying(threat -> assertThat(threat).contains(IMAGES_FILE));

        assertThat(keep()).isEmpty();

        assertThat(root.resolve(SETTING))
                .content()
                .contains("net.ipv4.ip_forward=1")
                .doesNotContain("ipv6");
    }

    @Test
    void the_unit_writes_the_setting_again_after_a_boot_with_ipv6_if_a_bridge_has_it() throws Exception {
        keep();
        Files.delete(root.resolve(SETTING));
        write("proc/net/if_inet6", "fd000000000000000000000000000001 03 40 00 80  docker0");

        runHook("ExecStartPost");

        assertThat(root.resolve(SETTING)).content().contains("net.ipv4.ip_forward=1", "net.ipv6.conf.all.forwarding=1");
    }

    @ParameterizedTest
    @CsvSource({"etc/docker/daemon.json, '{ \"ip-forward\": false }'", "etc/docker/skep-rootless, ann"})
    void an_engine_that_no_longer_needs_forwarding_loses_the_setting(String path, String content) throws Exception {
        keep();
        write(path, content);

        assertThat(keep()).isEmpty();

        assertThat(root.resolve(SETTING)).doesNotExist();
    }

    @Test
    void names_sysctl_conf_because_it_is_read_last_but_not_a_sysctl_block() throws Exception {
        write("etc/sysctl.d/99-sysctl.conf", "net.ipv4.ip_forward=0");
        write("etc/sysctl.d/zz-skep-net.ipv4.ip_forward.conf", "net.ipv4.ip_forward=0");
        write("etc/sysctl.conf", "#net.ipv4.ip_forward=0");
        assertThat(keep()).isEmpty();

        write("etc/sysctl.conf", "net/ipv4/conf/all/forwarding = 0");
        assertThat(Forwarding.threat(keep()))
                .hasValueSatisfying(threat -> assertThat(threat).contains("/etc/sysctl.conf turns"));
    }

    @Test
    void the_engine_waits_for_the_disk_that_has_its_data_root_now() throws Exception {
        keep();
        assertThat(dropIn()).doesNotContain("RequiresMountsFor");

        write("etc/docker/daemon.json", "{\"data-root\": \"/mnt/my 100%/docker\"}");
        new LocalShell(root).stub("findmnt", "echo \"${5%/docker}\"");
        keep();
        assertThat(dropIn()).startsWith("[Unit]\nRequiresMountsFor=\"/mnt/my 100%%\"\n[Service]");

        write("etc/systemd/system/docker.service.d/skep-mount-1.conf", "RequiresMountsFor=\"/mnt/my 100%%\"");
        keep();
        assertThat(dropIn()).as("with a mount block").doesNotContain("RequiresMountsFor");
    }

    @Test
    void the_hosts_own_bridges_get_one_rule_each_also_after_a_boot() throws Exception {
        for (String bridge : List.of("br0", "br-lan", "docker0", "docker_gwbridge", "br-0123456789ab")) {
            Files.createDirectories(root.resolve("sys/class/net/" + bridge + "/bridge"));
        }
        String[] rules = {"FORWARD -i br0 -o br0 -j ACCEPT", "FORWARD -i br-lan -o br-lan -j ACCEPT"};

        assertThat(keep().lines()).containsExactlyInAnyOrder("=opened br0", "=opened br-lan");
        assertThat(keep()).isEmpty();
        assertThat(Files.readAllLines(root.resolve("rules"))).containsExactlyInAnyOrder(rules);

        Files.delete(root.resolve("rules"));
        runHook("ExecStartPre");
        assertThat(Files.readAllLines(root.resolve("rules"))).containsExactlyInAnyOrder(rules);
    }

    @Test
    void a_bridge_that_its_owner_filters_is_not_opened() throws Exception {
        Files.createDirectories(root.resolve("sys/class/net/br0/bridge"));
        write("proc/sys/net/bridge/bridge-nf-call-iptables", "1");

        assertThat(keep()).isEmpty();

        assertThat(root.resolve("rules")).doesNotExist();
    }

    @Test
    void removal_leaves_only_the_hosts_own_files() throws Exception {
        keep();

        assertThat(run(StartHooks.REMOVE_AND_DELETE_BACKUP.line())).isEmpty();

        assertThat(new LocalShell(root).run("find etc run -type f").output()).isEqualTo(IMAGES_FILE + "\n");
    }

    private String dropIn() throws IOException {
        return Files.readString(root.resolve(StartHooks.DROP_IN.substring(1)));
    }

    private void runHook(String setting) throws IOException, InterruptedException {
        String line = dropIn().lines()
                .filter(each -> each.startsWith(setting + "=-"))
                .findFirst()
                .orElseThrow();
        new LocalShell(root).run(line.substring(line.indexOf("/bin/sh")));
    }

    private String keep() throws IOException, InterruptedException {
        return run(new String(StartHooks.KEEP.input().orElseThrow(), UTF_8));
    }

    private String run(String script) throws IOException, InterruptedException {
        String confined = script.replaceAll("(?<![\\w/])/(etc|run|proc|sys|var|usr|lib)/", root + "$0");
        return new LocalShell(root).run(confined).output();
    }

    private void write(String path, String line) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), line + "\n");
    }
}
