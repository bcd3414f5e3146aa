package io.skep.provision.engine.installer.debian;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerPackagesTest {

    private static final String OFFER = """
             docker-ce | 5:28.5.2-1~debian.12~bookworm | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
             docker-ce | 5:28.5.1-1~debian.12~bookworm | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
            docker-ce-cli | 5:28.5.2-1~debian.12~bookworm | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
            docker-ce-cli | 5:28.5.1-1~debian.12~bookworm | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
            containerd.io | 1.7.28-1~debian.12~bookworm | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
            containerd.io | 1.7.27-1 | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
            """;

    private final HostFacts bookworm = facts("debian", "bookworm");
    private final DockerPackages packages = new DockerPackages(DockerRepository.USUAL, bookworm);

    @Test
    void each_package_is_installed_in_an_exact_version_and_held_while_the_distributions_go() {
        assertThat(packages.install(Optional.of("5:28.5.1-1~debian.12~bookworm"), OFFER)
                        .line())
                .contains(
                        "apt-mark unhold docker-ce docker-ce-cli containerd.io",
                        "for package in docker.io docker-cli containerd runc podman-docker; do",
                        "apt install --no-install-recommends --allow-downgrades",
                        "docker-ce=5:28.5.1-1~debian.12~bookworm",
                        "docker-ce-cli=5:28.5.1-1~debian.12~bookworm",
                        "containerd.io=1.7.28-1~debian.12~bookworm",
                        "then apt-mark hold \"$package\"");
    }

    @Test
    void the_newest_is_installed_where_no_version_is_asked_for() {
        assertThat(packages.install(Optional.empty(), OFFER).line())
                .contains("docker-ce=5:28.5.2-1~debian.12~bookworm", "docker-ce-cli=5:28.5.2-1~debian.12~bookworm");
    }

    @Test
    void apt_is_told_of_dockers_repository_for_the_system_and_of_the_one_key_that_may_sign_it() {
        assertThat(AptRepository.of(new DockerRepository("test", "", ""), facts("ubuntu", "noble"))
                        .list())
                .isEqualTo("""
                        # Written by skep; changes made here are lost.
                        Types: deb
                        URIs: https://download.docker.com/linux/ubuntu
                        Suites: noble
                        Components: test
                        Signed-By: /etc/apt/keyrings/skep-docker.gpg 9DC858229FC7DD38854AE2D88D81803C0EBFCD88
                        Check-Valid-Until: yes""");
        assertThat(packages.prepare(bookworm, false).line())
                .contains(
                        "url=https://download.docker.com/linux/debian",
                        "pinned=9DC858229FC7DD38854AE2D88D81803C0EBFCD88",
                        "download-file \"$url/gpg\"",
                        "the key $url/gpg is not trusted: its fingerprint is $found, not $pinned");
    }

    @Test
    void a_mirror_has_an_address_and_a_key_of_its_own() {
        DockerPackages mirror = new DockerPackages(
                new DockerRepository(
                        "stable",
                        "https://mirror.example.org/docker/",
                        "433e 28dd bf97 fcce b3c9  eb67 841e 9ce3 abc8 7e0a"),
                bookworm);

        assertThat(mirror.repository().list())
                .contains(
                        "URIs: https://mirror.example.org/docker\n",
                        "skep-docker.gpg 433E28DDBF97FCCEB3C9EB67841E9CE3ABC87E0A\n");
        assertThat(mirror.source()).isEqualTo("the packages at https://mirror.example.org/docker");
        assertThat(mirror.lost().line()).contains("getent ahosts mirror.example.org ");
    }

    @ParameterizedTest
    @CsvSource({
        "28.5, 5:28.5.2-1~debian.12~bookworm, true",
        "28.5.2, 5:28.5.2-1~debian.12~bookworm, true",
        "28.5.2-1~debian.12~bookworm, 5:28.5.2-1~debian.12~bookworm, true",
        "28.5.2, 5:28.5.21-1~debian.12~bookworm, false",
        "~> 28.5, 5:28.5.2-1~debian.12~bookworm, true",
        "~> 28.5, 5:28.6.0-1~debian.12~bookworm, true",
        "~> 28.5, 5:28.4.9-1~debian.12~bookworm, false",
        "~> 28.5, 5:29.0.0-1~debian.12~bookworm, false",
        "~> 28.5.1, 5:28.5.2-1~debian.12~bookworm, true",
        "~> 28.5.1, 5:28.6.0-1~debian.12~bookworm, false",
        "~>28.5.10, 5:28.5.9-1~debian.12~bookworm, false",
    })
    void a_version_is_asked_for_by_its_beginning_or_as_a_range(String wanted, String version, boolean fits) {
        assertThat(packages.fits(wanted, version)).isEqualTo(fits);
    }

    @Test
    void only_reading_commands_read() {
        assertThat(packages.offer().line()).isEqualTo("apt-cache madison docker-ce docker-ce-cli containerd.io");
        assertThat(packages.offer().changes()).isFalse();
        assertThat(packages.came().changes()).isFalse();
        assertThat(packages.lost().changes()).isFalse();
        assertThat(packages.replaces()).containsExactly(EngineSource.DISTRIBUTION);
        assertThat(packages.fits(facts("fedora", "43"))).isFalse();
        assertThat(packages.fits(HostFacts.parse("system=debian\ninit=sysvinit\npackages=apt-get\n")))
                .isFalse();
    }

    private static HostFacts facts(String system, String codename) {
        return new HostFacts(system, "1", codename, "x86_64", "systemd", 2, "apt-get", "6.1", 1, 1, false, false);
    }
}
