package io.skep.provision.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.Installers;
import io.skep.provision.facts.HostFacts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which installer each system gets. Its os-release(5) file is read with the same command that runs on hosts. */
@Tag("tools")
class SystemsTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ID=debian;VERSION_ID=\"13\";VERSION_CODENAME=trixie | systemd | apt-get | debian 13 | the distribution's own packages",
                "ID=debian;VERSION_ID=\"13\";VERSION_CODENAME=trixie | sysvinit | apt-get | debian 13 | the distribution's own packages",
                "ID=debian;VERSION_ID=\"13\";VERSION_CODENAME=trixie | openrc | apt-get | debian 13 | the distribution's own packages",
                "ID=ubuntu;ID_LIKE=debian;VERSION_ID=\"24.04\" | systemd | apt-get | ubuntu 24.04 | the distribution's own packages",
                "NAME=\"Red Hat Enterprise Linux\";ID=\"rhel\";ID_LIKE=\"fedora\";VERSION_ID=\"9.6\" | systemd | dnf | rhel 9.6 | Docker's own packages",
                "NAME=\"Rocky Linux\";ID=\"rocky\";ID_LIKE=\"rhel centos fedora\";VERSION_ID=\"9.6\" | systemd | dnf | rocky 9.6 | Docker's own packages",
                "NAME=\"AlmaLinux\";ID=\"almalinux\";ID_LIKE=\"rhel centos fedora\";VERSION_ID=\"10.0\" | systemd | dnf | almalinux 10.0 | Docker's own packages",
                "NAME=\"CentOS Stream\";ID=\"centos\";ID_LIKE=\"rhel fedora\";VERSION_ID=\"10\" | systemd | dnf | centos 10 | Docker's own packages",
                "NAME=\"Oracle Linux Server\";ID=\"ol\";ID_LIKE=\"fedora\";VERSION_ID=\"9.6\" | systemd | dnf | ol 9.6 | Docker's own packages",
                "NAME=\"Fedora Linux\";ID=fedora;VERSION_ID=43;PLATFORM_ID=\"platform:f43\" | systemd | dnf | fedora 43 | Fedora's own packages",
                "NAME=\"Amazon Linux\";ID=\"amzn\";ID_LIKE=\"fedora\";VERSION_ID=\"2023\" | systemd | dnf | amzn 2023 | Amazon Linux's own packages",
                "NAME=\"Amazon Linux\";ID=\"amzn\";ID_LIKE=\"centos rhel fedora\";VERSION_ID=\"2\" | systemd | yum | amzn 2 | Amazon Linux's own packages",
                "NAME=\"openSUSE Leap\";ID=\"opensuse-leap\";ID_LIKE=\"suse opensuse\";VERSION_ID=\"15.6\" | systemd | zypper | opensuse-leap 15.6 | SUSE's own packages",
                "NAME=\"openSUSE Tumbleweed\";ID=\"opensuse-tumbleweed\";VERSION_ID=\"20251020\" | systemd | zypper | opensuse-tumbleweed 20251020 | SUSE's own packages",
                "NAME=\"SLES\";VERSION=\"15-SP6\";ID=\"sles\";ID_LIKE=\"suse\";VERSION_ID=\"15.6\" | systemd | zypper | sles 15.6 | SUSE's own packages",
                "NAME=\"Alpine Linux\";ID=alpine;VERSION_ID=3.22.1 | openrc | apk | alpine 3.22.1 | Alpine's own packages (community repository)",
                "NAME=\"Arch Linux\";ID=arch;BUILD_ID=rolling | systemd | pacman | arch | Arch's own packages, which provide only one version at a time",
                "NAME=\"Flatcar Container Linux by Kinvolk\";ID=flatcar;ID_LIKE=coreos;VERSION_ID=4230.2.1 | systemd | '' | flatcar 4230.2.1 | packages, because Flatcar ships it with the operating system",
            })
    void selects_the_installer_for_each_system(
            String release, String init, String packageManager, String displayName, String source) throws Exception {
        HostFacts facts = facts(release, init, packageManager);

        assertThat(facts.displayName()).isEqualTo(displayName);
        assertThat(Installers.find(facts).orElseThrow().source()).isEqualTo(source);
    }

    @ParameterizedTest
    @CsvSource({"raspbian, systemd, apt-get", "fedora, systemd, ''", "alpine, busybox, apk", "rocky, sysvinit, yum"})
    void finds_no_installer_for_unsupported_systems(String system, String init, String packageManager)
            throws Exception {
        assertThat(Installers.find(facts("ID=" + system, init, packageManager))).isEmpty();
    }

    @Test
    void does_not_replace_the_engine_on_flatcar() throws Exception {
        EngineInstaller flatcar =
                Installers.find(facts("ID=flatcar", "systemd", "")).orElseThrow();

        assertThat(flatcar.checkOrigin().line()).isEqualTo("false");
        assertThat(flatcar.parseVersions("")).isEmpty();
    }

    /** Returns the facts of a system. The test's values come last, so that they override those of this machine. */
    private HostFacts facts(String release, String init, String packageManager)
            throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("os-release"), release.replace(';', '\n') + "\n");
        Process shell = new ProcessBuilder(
                        "sh", "-c", HostFacts.COMMAND.line().replace("/etc/os-release", file.toString()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return HostFacts.parse(output + "\ninit=" + init + "\npackages=" + packageManager + "\n");
    }
}
