package io.skep.provision.engine.installer.debian;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.provision.bundle.FileDigest;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.LocalShell.Ended;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.facts.HostFacts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfflinePackagesTest {

    private static final String SUM = "0123456789abcdef".repeat(4);
    private static final String FOLDER = "/var/lib/skep/packages/0123456789abcdef";
    private static final String BEFORE = "/var/lib/skep/packages/fedcba9876543210";
    private static final String OFFER = """
             docker.io | 26.1.5+dfsg1-9 | file:%1$s ./ Packages
            docker-cli | 26.1.5+dfsg1-9 | file:%1$s ./ Packages
             docker.io | 20.10.24+dfsg1-1 | file:%2$s ./ Packages
            """.formatted(FOLDER, BEFORE);

    @TempDir
    Path folder;

    private final OfflinePackages packages =
            new OfflinePackages(new InstallerFile("site.skepbundle!/docker.io 26.1.5", false, SUM));

    @Test
    void they_are_for_debian_and_ubuntu() {
        assertThat(packages.fits(facts("debian", "apt-get"))).isTrue();
        assertThat(packages.fits(facts("rocky", "dnf"))).isFalse();
    }

    @Test
    void they_are_brought_once_and_unpacked_only_with_their_sum() {
        assertThat(packages.brings()).hasValueSatisfying(file -> {
            assertThat(file.there()).isEqualTo("/var/lib/skep/archives/packages-0123456789abcdef.tar");
            assertThat(file.known().line()).isEqualTo("test -e " + FOLDER + "/apt.conf");
        });
        assertThat(packages.prepare(facts("debian", "apt-get"), false).line())
                .contains(
                        "folder=" + FOLDER,
                        "if [ \"$found\" != " + SUM + " ]; then",
                        "fields=$(dpkg-deb -f \"$package\")",
                        "export APT_CONFIG=\"$folder/apt.conf\"\napt update");
    }

    @Test
    void apt_is_asked_for_what_was_brought_and_for_nothing_else() {
        assertThat(packages.offer().line())
                .isEqualTo(
                        "APT_CONFIG=" + FOLDER
                                + "/apt.conf apt-cache madison docker.io docker-cli containerd runc docker-ce docker-ce-cli containerd.io");
        assertThat(packages.offer().changes()).isFalse();
        assertThat(packages.versions(OFFER)).containsExactly("26.1.5+dfsg1-9");
        assertThat(packages.former(OFFER)).containsExactly("26.1.5+dfsg1-9", "20.10.24+dfsg1-1");
    }

    @Test
    void the_engine_is_installed_from_them_and_where_it_came_from_is_kept() {
        assertThat(packages.install(Optional.empty(), OFFER).line())
                .startsWith("APT_CONFIG=" + FOLDER + "/apt.conf sh -c ")
                .contains("docker.io=26.1.5+dfsg1-9 docker-cli=26.1.5+dfsg1-9 iptables ca-certificates")
                .endsWith(" && ln -sfn " + FOLDER + " /var/lib/skep/packages/current");
        assertThat(packages.install(Optional.of("20.10.24+dfsg1-1"), OFFER).line())
                .contains("docker.io=20.10.24+dfsg1-1 iptables")
                .endsWith(" && ln -sfn " + BEFORE + " /var/lib/skep/packages/current");
    }

    @Test
    void what_the_engine_stands_on_is_installed_as_it_was_brought_though_an_older_one_would_do() {
        String offer = OFFER + """
                containerd | 1.7.24-1 | file:%1$s ./ Packages
                      runc | 1.1.15-1 | file:%1$s ./ Packages
                containerd | 1.6.20-1 | file:%2$s ./ Packages
                """.formatted(FOLDER, BEFORE);

        assertThat(packages.install(Optional.empty(), offer).line())
                .contains(" containerd=1.7.24-1 runc=1.1.15-1 iptables ca-certificates");
        assertThat(packages.install(Optional.of("20.10.24+dfsg1-1"), offer).line())
                .contains(" containerd=1.6.20-1 iptables ca-certificates");
    }

    @Test
    void an_engine_that_came_from_elsewhere_since_is_another_one() throws Exception {
        LocalShell shell = new LocalShell(folder);
        Path mine = Files.createDirectories(folder.resolve("packages/0123456789abcdef"));
        Files.writeString(mine.resolve("Packages"), "Package: docker.io\nVersion: 26.1.5+dfsg1-9\n");
        Files.createSymbolicLink(folder.resolve("packages/current"), mine);

        shell.program("dpkg-query", "echo 'Version: 26.1.5+dfsg1-9 installed'");
        assertThat(shell.run(here(packages.current())).exit()).isZero();

        shell.program("dpkg-query", "echo 'Version: 5:28.5.2-1 installed'");
        assertThat(shell.run(here(packages.current())).exit()).isNotZero();

        shell.program("dpkg-query", "exit 1");
        assertThat(shell.run(here(packages.current())).exit()).isNotZero();
    }

    @Test
    void a_repository_that_could_not_be_written_whole_is_made_again() throws Exception {
        LocalShell shell = new LocalShell(folder);
        shell.program("apt-get", "echo \"asking $APT_CONFIG\"");
        shell.program("dpkg-deb", "echo 'Package: docker.io'");
        // It writes nothing, as on a full disk; what it prints of files the script needs all the time.
        shell.program("cat", "[ $# = 0 ] || exec /bin/cat \"$@\"\nexit 1");
        Files.writeString(folder.resolve("docker.io_1_all.deb"), "engine");
        assertThat(shell.run("tar -cf packed.tar docker.io_1_all.deb").exit()).isZero();
        String sum = FileDigest.of(folder.resolve("packed.tar")).sha256();
        String digits = sum.substring(0, 16);
        Path archives = Files.createDirectory(folder.resolve("archives"));
        Files.move(folder.resolve("packed.tar"), archives.resolve("packages-" + digits + ".tar"));
        String making = here(new OfflinePackages(new InstallerFile("site.skepbundle!/docker.io 1", false, sum))
                .prepare(facts("debian", "apt-get"), true));

        assertThat(shell.run(making).exit()).isEqualTo(1);
        Files.delete(folder.resolve("cat"));
        Ended again = shell.run(making);

        assertThat(again.exit()).as(again.printed()).isZero();
        assertThat(again.printed()).endsWith("asking " + folder + "/packages/" + digits + "/apt.conf\n");
        assertThat(folder.resolve("packages/" + digits + "/Packages"))
                .content()
                .startsWith("Package: docker.io\nFilename: ./docker.io_1_all.deb\nSize: 6\n");
        assertThat(archives).isEmptyDirectory();
    }

    @Test
    void dockers_own_packages_take_the_place_of_the_distributions() {
        String dockers = """
                    docker-ce | 5:28.5.2-1 | file:%1$s ./ Packages
                docker-ce-cli | 5:28.5.2-1 | file:%1$s ./ Packages
                containerd.io | 1.7.28-1 | file:%1$s ./ Packages
                """.formatted(FOLDER);

        assertThat(packages.install(Optional.empty(), dockers).line())
                .contains("docker-ce=5:28.5.2-1 docker-ce-cli=5:28.5.2-1 containerd.io=1.7.28-1");
    }

    private String here(Command command) {
        return command.line().replace("/var/lib/skep", folder.toString());
    }

    private static HostFacts facts(String system, String tool) {
        return new HostFacts(system, "12", "bookworm", "x86_64", "systemd", 2, tool, "6.1", 1, 1, false, false);
    }
}
