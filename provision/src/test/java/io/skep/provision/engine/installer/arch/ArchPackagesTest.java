package io.skep.provision.engine.installer.arch;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.facts.HostFacts;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the installer against output from pacman 7.1. */
class ArchPackagesTest {

    private static final String PACKAGE_INFO = """
            Repository      : extra
            Name            : docker
            Version         : 1:29.1.2-1
            Description     : Pack, ship and run any application as a lightweight container
            Architecture    : x86_64
            """;

    private final ArchPackages packages = new ArchPackages();

    @Test
    void parses_the_single_available_version() {
        assertThat(packages.parseVersions(PACKAGE_INFO)).containsExactly("29.1.2-1");
        assertThat(packages.parseVersions("error: package 'docker' was not found\n"))
                .isEmpty();
        assertThat(packages.satisfies("29.1", "29.1.2-1")).isTrue();
        assertThat(packages.satisfies("28", "29.1.2-1")).isFalse();
    }

    @Test
    void install_warns_that_the_version_is_not_held() {
        assertThat(packages.install(Optional.of("29.1.2-1"), PACKAGE_INFO).line())
                .contains(
                        "grep -q '\\''unable to lock database'\\''",
                        "pac -S --needed docker || exit 1\n",
                        "echo '\\''note: Arch holds no versions");
        assertThat(packages.releaseHold().line()).isEqualTo("true");
    }

    @Test
    void updates_existing_indexes_only_when_forced() {
        HostFacts arch = new HostFacts("arch", "", "", "x86_64", "systemd", 2, "pacman", "6.17", 1, 1, false, false);

        assertThat(packages.prepare(arch, false).line())
                .contains("ls /var/lib/pacman/sync/*.db > /dev/null 2>&1 && exit 0\n", "pac -Sy\n");
        assertThat(packages.prepare(arch, true).line()).doesNotContain("exit 0").endsWith("pac -Sy\n'");
        assertThat(packages.listVersions().line()).isEqualTo("pacman -Si docker");
    }
}
