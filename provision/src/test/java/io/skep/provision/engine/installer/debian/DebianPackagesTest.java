package io.skep.provision.engine.installer.debian;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DebianPackagesTest {

    private static final String TRIXIE = """
             docker.io | 26.1.5+dfsg1-9+b11 | http://deb.debian.org/debian trixie/main amd64 Packages
            docker-cli | 26.1.5+dfsg1-9+b11 | http://deb.debian.org/debian trixie/main amd64 Packages
            """;

    private static final String BOOKWORM =
            " docker.io | 20.10.24+dfsg1-1+b3 | http://deb.debian.org/debian bookworm/main amd64 Packages\n";

    private final DebianPackages packages = new DebianPackages();

    @ParameterizedTest
    @CsvSource({
        "debian, systemd, apt-get, true",
        "ubuntu, systemd, apt-get, true",
        "debian, sysvinit, apt-get, true",
        "debian, runit, apt-get, false",
        "fedora, systemd, dnf, false",
        "raspbian, systemd, apt-get, false",
        "debian, systemd, '', false",
    })
    void supports_debian_and_ubuntu_with_a_known_init_system(
            String system, String init, String tool, boolean expected) {
        assertThat(packages.supports(facts(system, init, tool, false))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "20.10, 20.10.24+dfsg1-1+b3, true",
        "20.10.24, 20.10.24+dfsg1-1+b3, true",
        "20.10.24+dfsg1-1+b3, 20.10.24+dfsg1-1+b3, true",
        "20.1, 20.10.24+dfsg1-1+b3, false",
        "20.10.2, 20.10.24+dfsg1-1+b3, false",
        "28, 28.2.2-0ubuntu1~24.04.1, true",
        "5.28, 5:28.5.2-1, false",
        "28.5, 5:28.5.2-1, true",
        "5:28.5.2-1, 5:28.5.2-1, true",
    })
    void matches_a_version_by_prefix(String requested, String version, boolean expected) {
        assertThat(packages.satisfies(requested, version)).isEqualTo(expected);
    }

    @Test
    void the_exact_version_is_installed_and_held() {
        String line =
                packages.install(Optional.of("20.10.24+dfsg1-1+b3"), BOOKWORM).line();

        assertThat(line)
                .contains(
                        PackageScript.ENVIRONMENT,
                        "-o APT::Install-Recommends=false",
                        "apt-mark unhold docker.io docker-cli containerd containerd-stable runc",
                        "apt install --no-install-recommends --allow-downgrades docker.io=20.10.24+dfsg1-1+b3 iptables ca-certificates $apparmor $away",
                        "for package in docker.io docker-cli containerd containerd-stable runc $held; do",
                        "apt-mark hold $marked",
                        "for package in docker-ce docker-ce-cli containerd.io docker-ce-rootless-extras docker-buildx-plugin");
    }

    @Test
    void installs_the_cli_if_it_is_a_separate_package() {
        assertThat(packages.install(Optional.of("26.1.5+dfsg1-9+b11"), TRIXIE).line())
                .contains("docker.io=26.1.5+dfsg1-9+b11 docker-cli=26.1.5+dfsg1-9+b11 iptables");
        assertThat(packages.install(Optional.empty(), TRIXIE).line())
                .contains("--allow-downgrades docker.io docker-cli iptables");
        assertThat(packages.install(Optional.empty(), BOOKWORM).line())
                .contains("--allow-downgrades docker.io iptables");
    }

    @Test
    void keeps_recent_indexes_unless_an_update_is_forced() {
        HostFacts facts = facts("debian", "systemd", "apt-get", false);

        assertThat(packages.prepare(facts, false).line())
                .contains("find $lists/partial -maxdepth 0 -mmin -1440", "exit 0", "apt update")
                .doesNotContain("cloud-init");
        assertThat(packages.prepare(facts, true).line()).contains("apt update").doesNotContain("-mmin");
    }

    @Test
    void waits_for_cloud_init_if_it_is_installed() {
        assertThat(packages.prepare(facts("ubuntu", "systemd", "apt-get", true), true)
                        .line())
                .contains("cloud-init status --wait");
    }

    @Test
    void queries_are_read_only() {
        assertThat(packages.listVersions().line()).isEqualTo("apt-cache madison docker.io docker-cli");
        assertThat(packages.listVersions().mutates()).isFalse();
        assertThat(packages.checkOrigin().mutates()).isFalse();
        assertThat(packages.releaseHold().line()).contains("apt-mark unhold");
        assertThat(packages.releaseHold().mutates()).isTrue();
        assertThat(packages.parseVersions(TRIXIE)).containsExactly("26.1.5+dfsg1-9+b11");
    }

    private static HostFacts facts(String system, String init, String tool, boolean cloudInit) {
        return new HostFacts(system, "1", "", "x86_64", init, 2, tool, "6.1", 1, 1, false, cloudInit);
    }
}
