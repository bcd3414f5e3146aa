package io.skep.provision.engine.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.LocalShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the scripts in a real shell, with a directory in place of the host's root. */
@Tag("tools")
class ForwardingTest {

    private static final String SETTING = "run/sysctl.d/zz-docker-skep.conf";
    private static final String IMAGES_FILE = "etc/sysctl.d/60-gce-network-security.conf";

    @TempDir
    Path root;

    @BeforeEach
    void setUpHost() throws IOException {
        new LocalShell(root).stub("systemctl", "true");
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

        String unit = Files.readString(root.resolve(Forwarding.DROP_IN.substring(1)));
        new LocalShell(root).run(unit.substring(unit.indexOf("/bin/sh")));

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
    void removal_leaves_only_the_hosts_own_files() throws Exception {
        keep();

        assertThat(run(Forwarding.REMOVE_AND_DELETE_BACKUP.line())).isEmpty();

        assertThat(new LocalShell(root).run("find etc run -type f").output()).isEqualTo(IMAGES_FILE + "\n");
    }

    private String keep() throws IOException, InterruptedException {
        return run(new String(Forwarding.KEEP.input().orElseThrow(), UTF_8));
    }

    private String run(String script) throws IOException, InterruptedException {
        String confined = script.replaceAll("(?<![\\w/])/(etc|run|proc|var|usr|lib)/", root + "$0");
        return new LocalShell(root).run(confined).output();
    }

    private void write(String path, String line) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), line + "\n");
    }
}
