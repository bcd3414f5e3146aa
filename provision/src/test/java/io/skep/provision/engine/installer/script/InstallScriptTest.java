package io.skep.provision.engine.installer.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.facts.HostFacts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallScriptTest {

    @TempDir
    Path folder;

    private static final String THERE = "/var/lib/skep/archives/install-abababababababab.sh";
    private static final InstallerFile FILE = new InstallerFile("engine.sh", false, "ab".repeat(32));
    private static final InstallerFile ADDRESS = new InstallerFile("https://get.example.org/", true, "ab".repeat(32));

    @Test
    void it_is_run_with_the_version_that_is_asked_for_and_only_with_its_sum() {
        InstallScript script = new InstallScript(ADDRESS, "28.5");

        assertThat(script.prepare(facts(true), false).line())
                .contains(
                        "cloud-init status --wait",
                        "curl -fsSL --retry 3 -o \"$packed.part\" https://get.example.org/",
                        "if [ \"$found\" != " + "ab".repeat(32) + " ]");
        assertThat(script.offer().line()).isEqualTo("echo 28.5");
        assertThat(script.versions("28.5\n")).containsExactly("28.5");
        assertThat(script.install(Optional.of("28.5"), "28.5\n").line())
                .contains("VERSION=28.5", "sh " + THERE + " || exit 1");
    }

    @Test
    void one_that_failed_half_way_is_known_as_the_engines_source_and_runs_again() throws Exception {
        LocalShell shell = new LocalShell(folder);
        InstallScript script = new InstallScript(FILE, "");
        Files.writeString(folder.resolve("install-abababababababab.sh"), "[ -e mended ]");

        assertThat(shell.run(here(script.install(Optional.of("28"), ""))).exit())
                .isEqualTo(1);
        assertThat(shell.run(here(script.came())).exit()).isZero();
        assertThat(shell.run(here(script.current())).exit()).isNotZero();

        Files.createFile(folder.resolve("mended"));
        assertThat(shell.run(here(script.install(Optional.of("28"), ""))).exit())
                .isZero();
        assertThat(shell.run(here(script.current())).exit()).isZero();
    }

    private String here(Command command) {
        return command.line()
                .replace("/var/lib/skep/archives", folder.toString())
                .replace("/var/lib/skep", folder.toString());
    }

    @Test
    void a_script_of_this_machine_is_brought_and_may_install_any_version() {
        InstallScript script = new InstallScript(FILE, "");

        assertThat(script.brings())
                .hasValueSatisfying(file -> assertThat(file.there()).isEqualTo(THERE));
        assertThat(script.prepare(facts(false), false).line()).doesNotContain("curl", "cloud-init");
        assertThat(script.versions("any\n")).isNotEmpty();
        assertThat(script.install(Optional.empty(), "any\n").line()).contains("VERSION=");
        assertThat(script.came().changes()).isFalse();
    }

    private static HostFacts facts(boolean cloudInit) {
        return new HostFacts(
                "debian", "13", "trixie", "x86_64", "systemd", 2, "apt-get", "6.1", 1, 1, false, cloudInit);
    }
}
