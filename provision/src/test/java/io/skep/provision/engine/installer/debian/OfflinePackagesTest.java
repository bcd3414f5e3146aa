package io.skep.provision.engine.installer.debian;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.provision.bundle.FileDigest;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.LocalShell.Result;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.facts.HostFacts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class OfflinePackagesTest {

    private static final String SHA256 = "0123456789abcdef".repeat(4);
    private static final String DIRECTORY = "/var/lib/skep/packages/0123456789abcdef";
    private static final String PREVIOUS_DIRECTORY = "/var/lib/skep/packages/fedcba9876543210";
    private static final String LISTING = """
             docker.io | 26.1.5+dfsg1-9 | file:%1$s ./ Packages
            docker-cli | 26.1.5+dfsg1-9 | file:%1$s ./ Packages
             docker.io | 20.10.24+dfsg1-1 | file:%2$s ./ Packages
            """.formatted(DIRECTORY, PREVIOUS_DIRECTORY);

    @TempDir
    Path directory;

    private final OfflinePackages packages =
            new OfflinePackages(new InstallerFile("site.skepbundle!/docker.io 26.1.5", false, SHA256));

    @Test
    void supports_debian_and_ubuntu() {
        assertThat(packages.supports(facts("debian", "apt-get"))).isTrue();
        assertThat(packages.supports(facts("rocky", "dnf"))).isFalse();
    }

    @Test
    void uploads_the_packages_once_and_verifies_them_before_extracting() {
        assertThat(packages.requiredUpload()).hasValueSatisfying(file -> {
            assertThat(file.remotePath()).isEqualTo("/var/lib/skep/archives/packages-0123456789abcdef.tar");
            assertThat(file.skipCheck().line()).isEqualTo("test -e " + DIRECTORY + "/apt.conf");
        });
        assertThat(packages.prepare(facts("debian", "apt-get"), false).line())
                .contains(
                        "folder=" + DIRECTORY,
                        "if [ \"$found\" != " + SHA256 + " ]; then",
                        "fields=$(dpkg-deb -f \"$package\")",
                        "export APT_CONFIG=\"$folder/apt.conf\"\napt update");
    }

    @Test
    void queries_only_the_uploaded_packages() {
        assertThat(packages.listVersions().line())
                .isEqualTo(
                        "APT_CONFIG=" + DIRECTORY
                                + "/apt.conf apt-cache madison docker.io docker-cli containerd runc docker-ce docker-ce-cli containerd.io");
        assertThat(packages.listVersions().mutates()).isFalse();
        assertThat(packages.parseVersions(LISTING)).containsExactly("26.1.5+dfsg1-9");
        assertThat(packages.rollbackVersions(LISTING)).containsExactly("26.1.5+dfsg1-9", "20.10.24+dfsg1-1");
    }

    @Test
    void installs_from_the_uploaded_packages_and_links_their_directory() {
        assertThat(packages.install(Optional.empty(), LISTING).line())
                .startsWith("APT_CONFIG=" + DIRECTORY + "/apt.conf sh -c ")
                .contains("docker.io=26.1.5+dfsg1-9 docker-cli=26.1.5+dfsg1-9 iptables ca-certificates")
                .endsWith(" && ln -sfn " + DIRECTORY + " /var/lib/skep/packages/current");
        assertThat(packages.install(Optional.of("20.10.24+dfsg1-1"), LISTING).line())
                .contains("docker.io=20.10.24+dfsg1-1 iptables")
                .endsWith(" && ln -sfn " + PREVIOUS_DIRECTORY + " /var/lib/skep/packages/current");
    }

    @Test
    void pins_containerd_and_runc_to_the_uploaded_versions() {
        String listing = LISTING + """
                containerd | 1.7.24-1 | file:%1$s ./ Packages
                      runc | 1.1.15-1 | file:%1$s ./ Packages
                containerd | 1.6.20-1 | file:%2$s ./ Packages
                """.formatted(DIRECTORY, PREVIOUS_DIRECTORY);

        assertThat(packages.install(Optional.empty(), listing).line())
                .contains(" containerd=1.7.24-1 runc=1.1.15-1 iptables ca-certificates");
        assertThat(packages.install(Optional.of("20.10.24+dfsg1-1"), listing).line())
                .contains(" containerd=1.6.20-1 iptables ca-certificates");
    }

    @Test
    void detects_an_engine_that_was_replaced_from_another_source() throws Exception {
        LocalShell shell = new LocalShell(directory);
        Path packageDirectory = Files.createDirectories(directory.resolve("packages/0123456789abcdef"));
        Files.writeString(packageDirectory.resolve("Packages"), "Package: docker.io\nVersion: 26.1.5+dfsg1-9\n");
        Files.createSymbolicLink(directory.resolve("packages/current"), packageDirectory);

        shell.stub("dpkg-query", "echo 'Version: 26.1.5+dfsg1-9 installed'");
        assertThat(shell.run(inTempDirectory(packages.checkUpToDate())).exit()).isZero();

        shell.stub("dpkg-query", "echo 'Version: 5:28.5.2-1 installed'");
        assertThat(shell.run(inTempDirectory(packages.checkUpToDate())).exit()).isNotZero();

        shell.stub("dpkg-query", "exit 1");
        assertThat(shell.run(inTempDirectory(packages.checkUpToDate())).exit()).isNotZero();
    }

    @Test
    void rebuilds_a_partially_written_repository() throws Exception {
        LocalShell shell = new LocalShell(directory);
        shell.stub("apt-get", "echo \"asking $APT_CONFIG\"");
        shell.stub("dpkg-deb", "echo 'Package: docker.io'");
        // Make cat fail when it writes from stdin, as on a full disk. The script still needs it to read files.
        shell.stub("cat", "[ $# = 0 ] || exec /bin/cat \"$@\"\nexit 1");
        Files.writeString(directory.resolve("docker.io_1_all.deb"), "engine");
        assertThat(shell.run("tar -cf packed.tar docker.io_1_all.deb").exit()).isZero();
        String sha256 = FileDigest.of(directory.resolve("packed.tar")).sha256();
        String shortHash = sha256.substring(0, 16);
        Path archives = Files.createDirectory(directory.resolve("archives"));
        Files.move(directory.resolve("packed.tar"), archives.resolve("packages-" + shortHash + ".tar"));
        String prepareScript =
                inTempDirectory(new OfflinePackages(new InstallerFile("site.skepbundle!/docker.io 1", false, sha256))
                        .prepare(facts("debian", "apt-get"), true));

        assertThat(shell.run(prepareScript).exit()).isEqualTo(1);
        Files.delete(directory.resolve("cat"));
        Result retry = shell.run(prepareScript);

        assertThat(retry.exit()).as(retry.output()).isZero();
        assertThat(retry.output()).endsWith("asking " + directory + "/packages/" + shortHash + "/apt.conf\n");
        assertThat(directory.resolve("packages/" + shortHash + "/Packages"))
                .content()
                .startsWith("Package: docker.io\nFilename: ./docker.io_1_all.deb\nSize: 6\n");
        assertThat(archives).isEmptyDirectory();
    }

    @Test
    void installs_docker_ce_if_the_uploaded_packages_contain_it() {
        String dockerListing = """
                    docker-ce | 5:28.5.2-1 | file:%1$s ./ Packages
                docker-ce-cli | 5:28.5.2-1 | file:%1$s ./ Packages
                containerd.io | 1.7.28-1 | file:%1$s ./ Packages
                """.formatted(DIRECTORY);

        assertThat(packages.install(Optional.empty(), dockerListing).line())
                .contains("docker-ce=5:28.5.2-1 docker-ce-cli=5:28.5.2-1 containerd.io=1.7.28-1");
    }

    private String inTempDirectory(Command command) {
        return command.line().replace("/var/lib/skep", directory.toString());
    }

    private static HostFacts facts(String system, String tool) {
        return new HostFacts(system, "12", "bookworm", "x86_64", "systemd", 2, tool, "6.1", 1, 1, false, false);
    }
}
