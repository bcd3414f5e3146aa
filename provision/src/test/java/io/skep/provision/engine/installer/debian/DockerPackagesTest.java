package io.skep.provision.engine.installer.debian;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.facts.HostFacts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("tools")
class DockerPackagesTest {

    private static final String LISTING = """
             docker-ce | 5:28.5.2-1~debian.12~bookworm | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
             docker-ce | 5:28.5.1-1~debian.12~bookworm | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
            docker-ce-cli | 5:28.5.2-1~debian.12~bookworm | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
            docker-ce-cli | 5:28.5.1-1~debian.12~bookworm | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
            containerd.io | 1.7.28-1~debian.12~bookworm | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
            containerd.io | 1.7.27-1 | https://download.docker.com/linux/debian bookworm/stable amd64 Packages
            """;

    private final HostFacts bookworm = facts("debian", "bookworm");
    private final DockerPackages packages = new DockerPackages(DockerRepository.DEFAULT, bookworm);

    @Test
    void installs_and_holds_exact_versions_and_removes_the_distribution_packages() {
        assertThat(packages.install(Optional.of("5:28.5.1-1~debian.12~bookworm"), LISTING)
                        .line())
                .contains(
                        "apt-mark unhold docker-ce docker-ce-cli containerd.io",
                        "for package in docker.io docker-cli containerd containerd-stable runc podman-docker; do",
                        "apt install --no-install-recommends --allow-downgrades",
                        "docker-ce=5:28.5.1-1~debian.12~bookworm",
                        "docker-ce-cli=5:28.5.1-1~debian.12~bookworm",
                        "containerd.io=1.7.28-1~debian.12~bookworm",
                        "apt-mark hold $marked");
    }

    @Test
    void the_rootless_extras_get_the_engines_version_and_are_held_and_removed_with_it(@TempDir Path directory)
            throws Exception {
        LocalShell shell = new LocalShell(directory);
        shell.stub("dpkg-query", "case $* in *extras) echo installed 5:29.5.0-1;; *) echo installed 5:28.5.2-1;; esac");
        shell.stub("apt-cache", "echo 'docker-ce-rootless-extras | 5:28.5.2-1 | mirror Packages'");
        shell.stub("apt-get", "echo \"$*\" >> ran");
        shell.stub("apt-mark", "echo \"$*\" >> ran; echo docker-ce");

        for (Command command :
                List.of(packages.installRootlessExtras(), new DebianPackages().upgradeSystem(bookworm))) {
            assertThat(shell.run(command).exit()).isZero();
            assertThat(directory.resolve("ran"))
                    .content()
                    .containsSubsequence("docker-ce-rootless-extras=5:28.5.2-1\n", "hold docker-ce-rootless-extras\n");
            Files.delete(directory.resolve("ran"));
        }
        assertThat(packages.install(Optional.empty(), LISTING).line())
                .endsWith(AptPackages.MATCH_ROOTLESS_EXTRAS.line());
        assertThat(List.of(packages.releaseHold(), packages.uninstall()))
                .allMatch(command -> command.line().contains("docker-ce-rootless-extras"));
    }

    @Test
    void installs_the_newest_version_by_default() {
        assertThat(packages.install(Optional.empty(), LISTING).line())
                .contains("docker-ce=5:28.5.2-1~debian.12~bookworm", "docker-ce-cli=5:28.5.2-1~debian.12~bookworm");
    }

    @Test
    void adds_the_docker_repository_with_a_pinned_signing_key() {
        assertThat(AptRepository.of(new DockerRepository("test", "", ""), facts("ubuntu", "noble"))
                        .sourcesEntry())
                .matches("""
                        # Written by skep for https://download.docker.com/linux/ubuntu; changes made here are lost.
                        Types: deb
                        URIs: mirror\\+file:/etc/apt/skep-docker-url-\\p{XDigit}{8}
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
    void prefers_its_own_entry_to_one_of_the_owner_with_another_channel() {
        String uri = packages.repository().sourcesEntry().replaceFirst("(?s).*URIs: (\\S+).*", "$1");
        String listing =
                "docker-ce | 5:29.0.0~rc.1-1 | https://download.docker.com/linux/debian bookworm/test amd64 Packages\n"
                        + LISTING.replace("https://download.docker.com/linux/debian", uri);

        assertThat(packages.parseVersions(listing)).hasSize(2).allMatch(version -> version.startsWith("5:28.5."));
        assertThat(packages.install(Optional.empty(), listing).line()).contains("docker-ce=5:28.5.2-");
    }

    @Test
    void a_mirror_has_its_own_url_and_key() {
        DockerPackages mirror = new DockerPackages(
                new DockerRepository(
                        "stable",
                        "https://mirror.example.org/docker/",
                        "433e 28dd bf97 fcce b3c9  eb67 841e 9ce3 abc8 7e0a"),
                bookworm);

        assertThat(mirror.repository().sourcesEntry())
                .contains(
                        "for https://mirror.example.org/docker;",
                        "skep-docker.gpg 433E28DDBF97FCCEB3C9EB67841E9CE3ABC87E0A\n");
        assertThat(mirror.source()).isEqualTo("the packages at https://mirror.example.org/docker");
        assertThat(mirror.checkDns().line()).contains("getent ahosts mirror.example.org ");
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
        ">= 28, 5:29.7.0-1~debian.12~bookworm, true",
        ">= 28.5.2, 5:28.5.2-1~debian.12~bookworm, true",
        ">=28.5, 5:28.4.9-1~debian.12~bookworm, false",
        "~>28.5.10, 5:28.5.9-1~debian.12~bookworm, false",
    })
    void matches_a_version_by_prefix_or_range(String requested, String version, boolean expected) {
        assertThat(packages.satisfies(requested, version)).isEqualTo(expected);
    }

    @Test
    void queries_are_read_only() {
        assertThat(packages.listVersions().line()).isEqualTo("apt-cache madison docker-ce docker-ce-cli containerd.io");
        assertThat(packages.listVersions().mutates()).isFalse();
        assertThat(packages.checkOrigin().mutates()).isFalse();
        assertThat(packages.checkDns().mutates()).isFalse();
        assertThat(packages.replaces()).containsExactly(EngineSource.DISTRIBUTION);
        assertThat(packages.supports(facts("fedora", "43"))).isFalse();
        assertThat(packages.supports(HostFacts.parse("system=debian\ninit=sysvinit\npackages=apt-get\n")))
                .isFalse();
    }

    private static HostFacts facts(String system, String codename) {
        return new HostFacts(system, "1", codename, "x86_64", "systemd", 2, "apt-get", "6.1", 1, 1, false, false);
    }
}
