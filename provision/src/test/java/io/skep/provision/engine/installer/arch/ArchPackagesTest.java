package io.skep.provision.engine.installer.arch;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.facts.HostFacts;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With what pacman 7.1 prints. */
class ArchPackagesTest {

    private static final String INFORMATION = """
            Repository      : extra
            Name            : docker
            Version         : 1:29.1.2-1
            Description     : Pack, ship and run any application as a lightweight container
            Architecture    : x86_64
            """;

    private final ArchPackages packages = new ArchPackages();

    @Test
    void there_is_one_version() {
        assertThat(packages.versions(INFORMATION)).containsExactly("29.1.2-1");
        assertThat(packages.versions("error: package 'docker' was not found\n")).isEmpty();
        assertThat(packages.fits("29.1", "29.1.2-1")).isTrue();
        assertThat(packages.fits("28", "29.1.2-1")).isFalse();
    }

    @Test
    void that_it_is_not_held_is_said_when_it_is_installed() {
        assertThat(packages.install(Optional.of("29.1.2-1"), INFORMATION).line())
                .contains(
                        "grep -q '\\''unable to lock database'\\''",
                        "pac -S --needed docker || exit 1\n",
                        "echo '\\''note: Arch holds no versions");
        assertThat(packages.release().line()).isEqualTo("true");
    }

    @Test
    void lists_that_are_there_are_renewed_only_where_they_must_be() {
        HostFacts arch = new HostFacts("arch", "", "", "x86_64", "systemd", 2, "pacman", "6.17", 1, 1, false, false);

        assertThat(packages.prepare(arch, false).line())
                .contains("ls /var/lib/pacman/sync/*.db > /dev/null 2>&1 && exit 0\n", "pac -Sy\n");
        assertThat(packages.prepare(arch, true).line()).doesNotContain("exit 0").endsWith("pac -Sy\n'");
        assertThat(packages.offer().line()).isEqualTo("pacman -Si docker");
    }
}
