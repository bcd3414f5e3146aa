package io.skep.cli.acceptance.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the real hosts of a swarm install system updates and reboot one at a time, and that their engines are
 * uninstalled at the end.
 */
@Tag("slow")
@Tag("upgrades")
class SystemPatchesTest {
    private static final String NODE_BLOCKS = """
              engine { on_destroy = "uninstall" }
              swarm { role = each.value }
            """;

    private static final String TOPOLOGY = """
            skep { name = "patches" }
            host "node" {
              for_each = { one = "manager", two = "worker" }
              name     = each.key
              driver "lab" {}
            """ + NODE_BLOCKS + "}\n";

    /**
     * Replaces all package repositories with one that offers a newer engine and a newer version of an installed package
     * that requires a reboot.
     */
    private static final String PUBLISH_UPDATES_SCRIPT = """
            set -e
            mkdir -p /srv/archive /root/package/DEBIAN && cd /srv/archive
            pack() {
              printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\nMaintainer: x\\nDescription: x\\n' $1 $2 > /root/package/DEBIAN/control
              dpkg-deb -b /root/package $1-$2.deb
              cat /root/package/DEBIAN/control >> Packages
              printf 'Filename: ./%s\\nSize: %s\\nSHA256: %.64s\\n\\n' $1-$2.deb $(stat -c %s $1-$2.deb) "$(sha256sum $1-$2.deb)" >> Packages
            }
            pack core 1 && dpkg -i core-1.deb
            printf '#!/bin/sh\\ntouch /run/reboot-required\\n' > /root/package/DEBIAN/postinst && chmod 755 /root/package/DEBIAN/postinst
            pack core 2
            pack docker.io 99
            echo 'deb [trusted=yes] file:/srv/archive ./' > /etc/apt/sources.list
            rm /etc/apt/sources.list.d/sid.list
            touch /run/before
            docker volume create precious
            """;

    @TempDir
    private Path root;

    private final Lab lab = new Lab("patches");

    @AfterEach
    void removeHosts() throws InterruptedException {
        lab.removeAll();
    }

    @Test
    void upgrades_all_packages_except_the_engine_and_uninstalling_keeps_the_data() throws Exception {
        Example example = Example.fromText(TOPOLOGY, "patches", root);
        example.skep().succeed("apply", "-auto-approve");
        for (String host : List.of("one", "two")) {
            lab.exec(host, "sh", "-c", PUBLISH_UPDATES_SCRIPT);
        }

        String engine = lab.exec("one", "dpkg-query", "-W", "docker.io").getFirst();
        lab.exec("two", "apt-mark", "unhold", "docker.io");
        String patched = NODE_BLOCKS.replace("on_destroy", "patch_level = \"2026-12\"  on_destroy");
        example.edit(NODE_BLOCKS, patched);
        assertThat(example.skep().succeed("apply", "-auto-approve"))
                .containsSubsequence(
                        "Drain two",
                        "rebooting two",
                        "overlay traffic flows to and from two",
                        "Drain one",
                        "rebooting one",
                        "overlay traffic flows to and from one");

        for (String host : List.of("one", "two")) {
            assertThat(String.join(" ", lab.exec(host, "dpkg-query", "-W", "core", "docker.io")))
                    .isEqualTo("core\t2 " + engine);
            assertThat(lab.exec(host, "ls", "/run")).doesNotContain("before");
        }
        assertThat(lab.nodes("one")).isEqualTo(Map.of("one", "Ready Active Leader", "two", "Ready Active"));
        example.skep().succeed("plan", "-detailed-exitcode");

        example.edit(patched, "");
        assertThat(example.skep().succeed("apply", "-auto-approve"))
                .contains("Engines uninstalled")
                .doesNotContain("Engines restarted", "precious");

        assertThat(lab.exec("two", "sh", "-c", "command -v dockerd; pidof dockerd; apt-mark showhold; dpkg --audit"))
                .isEmpty();
        assertThat(lab.exec("two", "ls", "/var/lib/docker/volumes")).contains("precious");
    }
}
