package io.skep.provision.engine.installer.rpm;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.facts.HostFacts;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With what dnf 4.24, dnf5 5.4 and yum 3.4 print. */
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
    Path folder;

    private final EngineInstaller rocky = of("rocky", "9.6", "dnf");
    private final EngineInstaller fedora = of("fedora", "43", "dnf");
    private final EngineInstaller amazon = of("amzn", "2", "yum");

    @Test
    void versions_are_those_of_the_engine_newest_first() {
        assertThat(rocky.versions(DNF4)).containsExactly("29.1.3-1.el9", "28.5.2-1.el9", "26.1.4-1.el9");
        assertThat(fedora.versions(DNF5)).containsExactly("29.0.4-1.fc43", "28.5.1-1.fc43");
        assertThat(amazon.versions(YUM)).containsExactly("25.0.8-1.amzn2.0.4", "20.10.25-1.amzn2.0.5");
        assertThat(rocky.versions("Error: No matching Packages to list\n")).isEmpty();
    }

    @Test
    void a_version_is_asked_for_by_its_beginning() {
        assertThat(rocky.fits("28.5", "28.5.2-1.el9")).isTrue();
        assertThat(rocky.fits("28", "28.5.2-1.el9")).isTrue();
        assertThat(rocky.fits("28.5.2-1.el9", "28.5.2-1.el9")).isTrue();
        assertThat(rocky.fits("2", "28.5.2-1.el9")).isFalse();
    }

    @Test
    void the_exact_version_is_installed_and_what_is_there_in_the_end_is_locked() {
        assertThat(rocky.install(Optional.of("28.5.2-1.el9"), DNF4).line())
                .isEqualTo("sh -c '" + """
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
                        """.replace("'", "'\\''") + "'");
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1"})
    void an_engine_that_is_there_is_locked_again_whatever_came_of_its_upgrade(int upgrade, int exit) throws Exception {
        LocalShell shell = new LocalShell(folder);
        shell.program("dnf", "echo \"$*\" >> ran; case $* in *' install '*) exit " + upgrade + ";; esac");
        shell.program("rpm", "echo docker-ce; echo 'package runc is not installed'");

        assertThat(shell.run(rocky.install(Optional.empty(), DNF4)).exit()).isEqualTo(exit);

        assertThat(folder.resolve("ran")).content().endsWith("-q -y versionlock add docker-ce\n");
    }

    @Test
    void dockers_packages_may_come_from_a_mirror_and_are_there_for_a_system_that_has_its_own_too() {
        DockerRepository mirror =
                new DockerRepository("test", "https://mirror.example.org/fedora/", "0123 4567".repeat(5));
        HostFacts system = facts("fedora", "43", "dnf");
        EngineInstaller installer = RpmPackages.dockers(mirror).stream()
                .filter(each -> each.fits(system))
                .findFirst()
                .orElseThrow();

        assertThat(installer.source()).isEqualTo("the packages at https://mirror.example.org/fedora");
        assertThat(installer.offer().line()).contains("list --showduplicates docker-ce docker-ce-cli");
        assertThat(installer.prepare(system, false).line())
                .contains(
                        "url=https://mirror.example.org/fedora\n",
                        "if [ \"$found\" != " + "01234567".repeat(5) + " ]; then",
                        "baseurl=https://mirror.example.org/fedora/43/$basearch/test\n");
    }

    @Test
    void the_program_for_people_is_installed_where_it_is_a_package_of_its_own() {
        assertThat(fedora.install(Optional.of("29.0.4-1.fc43"), DNF5).line())
                .contains("-y install moby-engine-29.0.4-1.fc43 docker-cli-29.0.4-1.fc43 &&");
        assertThat(fedora.install(Optional.empty(), DNF5).line()).contains("-y install moby-engine docker-cli &&");
        assertThat(amazon.install(Optional.of("25.0.8-1.amzn2.0.4"), YUM).line())
                .contains("-y install docker-25.0.8-1.amzn2.0.4 &&");
    }

    @Test
    void dockers_repository_is_made_known_where_the_system_has_no_engine() {
        assertThat(rocky.prepare(facts("rocky", "9.6", "dnf"), false).line())
                .contains(
                        "url=https://download.docker.com/linux/centos\n",
                        "curl -fsSL --retry 3 --max-time 60 -o \"$work/key\" \"$url/gpg\"",
                        "if [ \"$found\" != 060A61C51B558A7F742B77AAC52FEB6B621E9F35 ]; then",
                        "cat > /etc/yum.repos.d/skep-docker.repo",
                        """
                        baseurl=https://download.docker.com/linux/centos/9/$basearch/stable
                        enabled=1
                        gpgcheck=1
                        gpgkey=file:///etc/pki/rpm-gpg/RPM-GPG-KEY-skep-docker-621E9F35
                        """,
                        "\"$tool\" -y makecache")
                .doesNotContain("expire-cache", "cloud-init");
        assertThat(of("rhel", "9.6", "dnf")
                        .prepare(facts("rhel", "10.1", "dnf"), true)
                        .line())
                .contains("https://download.docker.com/linux/rhel/10/$basearch/stable", "-q clean expire-cache");
        assertThat(fedora.prepare(facts("fedora", "43", "dnf"), false).line())
                .doesNotContain("download.docker.com")
                .contains("makecache");
    }

    @Test
    void only_reading_commands_read() {
        assertThat(rocky.offer().line()).contains("-q -C list --showduplicates docker-ce docker-ce-cli");
        assertThat(rocky.offer().changes()).isFalse();
        assertThat(rocky.came().line()).isEqualTo("rpm -q docker-ce");
        assertThat(rocky.came().changes()).isFalse();
        assertThat(rocky.lost().changes()).isFalse();
        assertThat(rocky.release().line()).contains("versionlock delete docker-ce");
        assertThat(rocky.release().changes()).isTrue();
    }

    private static EngineInstaller of(String system, String version, String tool) {
        return RpmPackages.all().stream()
                .filter(each -> each.fits(facts(system, version, tool)))
                .findFirst()
                .orElseThrow();
    }

    private static HostFacts facts(String system, String version, String tool) {
        return new HostFacts(system, version, "", "x86_64", "systemd", 2, tool, "6.1", 1, 1, false, false);
    }
}
