package io.skep.provision.engine.installer.rpm;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageScript;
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

/** Tests the installer against output from dnf 4.24, dnf5 5.4 and yum 3.4. */
@Tag("tools")
class RpmPackagesTest {

    private static final String DNF4 = """
            Installed Packages
            docker-ce.x86_64                 3:28.5.2-1.el9                 @skep-docker
            Available Packages
            docker-ce.x86_64                 3:26.1.4-1.el9                 skep-docker
            docker-ce.x86_64                 3:28.5.2-1.el9                 skep-docker
            docker-ce.x86_64                 3:29.1.3-1.el9                 skep-docker
            docker-ce-cli.x86_64             1:26.1.4-1.el9                 skep-docker
            docker-ce-cli.x86_64             1:28.5.2-1.el9                 skep-docker
            docker-ce-cli.x86_64             1:29.1.3-1.el9                 skep-docker
            """;

    private static final String DNF5 = """
            Available packages
            docker-cli.x86_64  28.5.1-1.fc43 fedora
            docker-cli.x86_64  29.0.4-1.fc43 updates
            moby-engine.x86_64 28.5.1-1.fc43 fedora
            moby-engine.x86_64 29.0.4-1.fc43 updates
            """;

    private static final String YUM = """
            Loaded plugins: extras_suggestions, langpacks, priorities, update-motd
            Available Packages
            docker.x86_64            20.10.25-1.amzn2.0.5            amzn2extra-docker
            docker.x86_64            25.0.8-1.amzn2.0.4              amzn2extra-docker
            """;

    @TempDir
    Path directory;

    private final EngineInstaller rocky = installerFor("rocky", "9.6", "dnf");
    private final EngineInstaller fedora = installerFor("fedora", "43", "dnf");
    private final EngineInstaller amazon = installerFor("amzn", "2", "yum");

    @Test
    void lists_engine_versions_newest_first() {
        assertThat(rocky.parseVersions(DNF4)).containsExactly("29.1.3-1.el9", "28.5.2-1.el9", "26.1.4-1.el9");
        assertThat(fedora.parseVersions(DNF5)).containsExactly("29.0.4-1.fc43", "28.5.1-1.fc43");
        assertThat(amazon.parseVersions(YUM)).containsExactly("25.0.8-1.amzn2.0.4", "20.10.25-1.amzn2.0.5");
        assertThat(rocky.parseVersions("Error: No matching Packages to list\n")).isEmpty();
    }

    @Test
    void matches_a_version_by_prefix() {
        assertThat(rocky.satisfies("28.5", "28.5.2-1.el9")).isTrue();
        assertThat(rocky.satisfies("28", "28.5.2-1.el9")).isTrue();
        assertThat(rocky.satisfies("28.5.2-1.el9", "28.5.2-1.el9")).isTrue();
        assertThat(rocky.satisfies("2", "28.5.2-1.el9")).isFalse();
    }

    @Test
    void installs_the_exact_version_and_locks_the_installed_packages() {
        assertThat(rocky.install(Optional.of("28.5.2-1.el9"), DNF4).line())
                .startsWith("sh -c '" + PackageScript.ENVIRONMENT + """
                        tool=$(command -v dnf || command -v yum) || exit 1
                        "$tool" -q -y versionlock delete docker-ce docker-ce-cli containerd.io containerd runc > /dev/null 2>&1
                        "$tool" -y install docker-ce-28.5.2-1.el9 docker-ce-cli-28.5.2-1.el9 && { rpm -q docker-ce-28.5.2-1.el9 docker-ce-cli-28.5.2-1.el9 > /dev/null || "$tool" -y downgrade docker-ce-28.5.2-1.el9 docker-ce-cli-28.5.2-1.el9; }
                        status=$?
                        there=$(rpm -q --qf '%{NAME}\\n' docker-ce docker-ce-cli containerd.io containerd runc | grep -v ' ')
                        [ -n "$there" ] || exit "$status"
                        "$tool" -q versionlock list > /dev/null 2>&1 || case $tool in
                          *dnf) "$tool" -y install 'dnf-command(versionlock)' ;;
                          *) "$tool" -y install yum-plugin-versionlock ;;
                        esac || exit 1
                        "$tool" -q -y versionlock add $there && exit "$status"
                        """.replace("'", "'\\''") + "' && ");
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1"})
    void locks_the_engine_again_whether_or_not_the_upgrade_succeeds(int upgrade, int exit) throws Exception {
        LocalShell shell = new LocalShell(directory);
        shell.stub("dnf", "echo \"$*\" >> ran; case $* in *' install '*) exit " + upgrade + ";; esac");
        shell.stub("rpm", "case $* in *extras) exit 1;; esac; echo docker-ce; echo 'package runc is not installed'");

        assertThat(shell.run(rocky.install(Optional.empty(), DNF4)).exit()).isEqualTo(exit);

        assertThat(directory.resolve("ran")).content().endsWith("-q -y versionlock add docker-ce\n");
    }

    @ParameterizedTest
    @CsvSource({"rocky", "almalinux", "ol"})
    void a_rebuild_of_rhel_gets_new_versions_from_rhel_and_old_ones_from_centos(String system) {
        assertThat(installerFor(system, "8.10", "dnf")
                        .prepare(facts(system, "8.10", "dnf"), false)
                        .line())
                .containsSubsequence("linux/rhel/8/$basearch", "linux/centos/8/$basearch", "cost=2000");
    }

    @Test
    void installing_and_patching_bring_the_rootless_extras_to_the_engines_version_and_lock_them() throws Exception {
        LocalShell shell = new LocalShell(directory);
        shell.stub(
                "dnf", "echo \"$*\" >> ran; case $* in *'versionlock list') echo 'docker-ce-3:28.5.2-1.el9.*';; esac");
        shell.stub("rpm", "case $* in *extras) echo 29.5.0-1.el9;; *) echo 28.5.2-1.el9;; esac");

        for (Command command : List.of(
                rocky.install(Optional.of("28.5.2-1.el9"), DNF4),
                ((RpmPackages) rocky).upgradeSystem(facts("rocky", "9.6", "dnf")))) {
            assertThat(shell.run(command).exit()).isZero();
            assertThat(Files.readAllLines(directory.resolve("ran")))
                    .containsSubsequence(
                            "-y install docker-ce-rootless-extras-28.5.2-1.el9",
                            "-q -y versionlock add docker-ce-rootless-extras");
            Files.delete(directory.resolve("ran"));
        }
        assertThat(rocky.releaseHold().line()).contains("docker-ce-rootless-extras");
    }

    @Test
    void installs_docker_packages_from_a_mirror_even_if_the_distribution_has_its_own() {
        DockerRepository mirror =
                new DockerRepository("test", "https://mirror.example.org/fedora/", "0123 4567".repeat(5));
        HostFacts system = facts("fedora", "43", "dnf");
        EngineInstaller installer = RpmPackages.dockerInstallers(mirror).stream()
                .filter(candidate -> candidate.supports(system))
                .findFirst()
                .orElseThrow();

        assertThat(installer.source()).isEqualTo("the packages at https://mirror.example.org/fedora");
        assertThat(installer.listVersions().line()).contains("list --showduplicates docker-ce docker-ce-cli");
        assertThat(installer.prepare(system, false).line())
                .contains(
                        "url=https://mirror.example.org/fedora\n",
                        "if [ \"$found\" != " + "01234567".repeat(5) + " ]; then",
                        "baseurl=https://mirror.example.org/fedora/43/$basearch/test\n");
    }

    @Test
    void installs_the_cli_if_it_is_a_separate_package() {
        assertThat(fedora.install(Optional.of("29.0.4-1.fc43"), DNF5).line())
                .contains("-y install moby-engine-29.0.4-1.fc43 docker-cli-29.0.4-1.fc43 &&");
        assertThat(fedora.install(Optional.empty(), DNF5).line()).contains("-y install moby-engine docker-cli &&");
        assertThat(amazon.install(Optional.of("25.0.8-1.amzn2.0.4"), YUM).line())
                .contains("-y install docker-25.0.8-1.amzn2.0.4 &&");
    }

    @Test
    void adds_the_docker_repository_if_the_distribution_has_no_engine() {
        assertThat(rocky.prepare(facts("rocky", "9.6", "dnf"), false).line())
                .contains(
                        "url=https://download.docker.com/linux/rhel\n",
                        "curl -fsSL --retry 3 --max-time 60 -o \"$work/key\" \"$url/gpg\"",
                        "if [ \"$found\" != 060A61C51B558A7F742B77AAC52FEB6B621E9F35 ]; then",
                        "list=/etc/yum.repos.d/skep-docker.repo",
                        """
                        baseurl=https://download.docker.com/linux/rhel/9/$basearch/stable
                        enabled=1
                        gpgcheck=1
                        gpgkey=file:///etc/pki/rpm-gpg/RPM-GPG-KEY-skep-docker-621E9F35
                        """,
                        "\"$tool\" -y makecache")
                .doesNotContain("expire-cache", "cloud-init");
        assertThat(installerFor("rhel", "9.6", "dnf")
                        .prepare(facts("rhel", "10.1", "dnf"), true)
                        .line())
                .contains("https://download.docker.com/linux/rhel/10/$basearch/stable", "-q clean expire-cache");
        assertThat(fedora.prepare(facts("fedora", "43", "dnf"), false).line())
                .doesNotContain("download.docker.com")
                .contains("makecache");
    }

    @ParameterizedTest
    @CsvSource({
        "amzn, 2023, '', true",
        "amzn, 2023, 2023.6.20241031, false",
        "amzn, 2, '', false",
        "fedora, 43, '', false"
    })
    void only_amazon_linux_2023_without_a_chosen_release_takes_the_latest(
            String system, String version, String chosen, boolean latest) throws Exception {
        LocalShell shell = new LocalShell(directory);
        shell.stub("dnf", "echo \"$*\" >> ran");
        shell.stub("rpm", "echo docker");
        Files.writeString(directory.resolve("os-release"), "VERSION_ID=\"" + version + "\"\n");
        Files.writeString(directory.resolve("releasever"), chosen + "\n");
        HostFacts facts = facts(system, version, "dnf");
        EngineInstaller installer = installerFor(system, version, "dnf");

        for (Command command : List.of(
                installer.prepare(facts, true),
                installer.listVersions(),
                ((RpmPackages) installer).download(Optional.empty(), ""),
                installer.install(Optional.empty(), ""),
                ((RpmPackages) installer).upgradeSystem(facts))) {
            String line = command.line().replaceAll("/etc/((dnf|yum)/vars/)?", "");
            assertThat(shell.run(line).exit()).isZero();
        }

        assertThat(Files.readAllLines(directory.resolve("ran")))
                .anyMatch(arguments -> arguments.endsWith("-y upgrade"))
                .allMatch(arguments -> arguments.startsWith("--releasever=latest ") == latest);
    }

    @Test
    void queries_are_read_only() {
        assertThat(rocky.listVersions().line()).contains("-q -C list --showduplicates docker-ce docker-ce-cli");
        assertThat(rocky.listVersions().mutates()).isFalse();
        assertThat(rocky.checkOrigin().line()).isEqualTo("rpm -q docker-ce");
        assertThat(rocky.checkOrigin().mutates()).isFalse();
        assertThat(rocky.checkDns().mutates()).isFalse();
        assertThat(rocky.releaseHold().line()).contains("versionlock delete docker-ce");
        assertThat(rocky.releaseHold().mutates()).isTrue();
    }

    private static EngineInstaller installerFor(String system, String version, String tool) {
        return RpmPackages.all().stream()
                .filter(candidate -> candidate.supports(facts(system, version, tool)))
                .findFirst()
                .orElseThrow();
    }

    private static HostFacts facts(String system, String version, String tool) {
        return new HostFacts(system, version, "", "x86_64", "systemd", 2, tool, "6.1", 1, 1, false, false);
    }
}
