package io.skep.provision.engine.installer.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.facts.HostFacts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class InstallScriptTest {

    @TempDir
    Path directory;

    private static final String REMOTE_PATH = "/var/lib/skep/archives/install-abababababababab.sh";
    private static final InstallerFile FROM_FILE = new InstallerFile("engine.sh", false, "ab".repeat(32));
    private static final InstallerFile FROM_URL = new InstallerFile("https://get.example.org/", true, "ab".repeat(32));

    @Test
    void verifies_the_script_and_runs_it_with_the_requested_version() {
        InstallScript script = new InstallScript(FROM_URL, "28.5");

        assertThat(script.prepare(facts(true), false).line())
                .contains(
                        "cloud-init status --wait",
                        "curl -fsSL --retry 3 -o \"$packed.part\" https://get.example.org/",
                        "if [ \"$found\" != " + "ab".repeat(32) + " ]");
        assertThat(script.listVersions().line()).isEqualTo("echo 28.5");
        assertThat(script.parseVersions("28.5\n")).containsExactly("28.5");
        assertThat(script.install(Optional.of("28.5"), "28.5\n").line())
                .contains("VERSION=28.5", "sh " + REMOTE_PATH + " || exit 1");
    }

    @Test
    void a_partially_failed_script_counts_as_the_origin_and_runs_again() throws Exception {
        LocalShell shell = new LocalShell(directory);
        InstallScript script = new InstallScript(FROM_FILE, "");
        Files.writeString(directory.resolve("install-abababababababab.sh"), "[ -e fixed ]");

        assertThat(shell.run(inTempDirectory(script.install(Optional.of("28"), "")))
                        .exit())
                .isEqualTo(1);
        assertThat(shell.run(inTempDirectory(script.checkOrigin())).exit()).isZero();
        assertThat(shell.run(inTempDirectory(script.checkUpToDate())).exit()).isNotZero();

        Files.createFile(directory.resolve("fixed"));
        assertThat(shell.run(inTempDirectory(script.install(Optional.of("28"), "")))
                        .exit())
                .isZero();
        assertThat(shell.run(inTempDirectory(script.checkUpToDate())).exit()).isZero();
    }

    private String inTempDirectory(Command command) {
        return command.line()
                .replace("/var/lib/skep/archives", directory.toString())
                .replace("/var/lib/skep", directory.toString());
    }

    @Test
    void uploads_a_local_script_and_accepts_any_version() {
        InstallScript script = new InstallScript(FROM_FILE, "");

        assertThat(script.requiredUpload())
                .hasValueSatisfying(file -> assertThat(file.remotePath()).isEqualTo(REMOTE_PATH));
        assertThat(script.prepare(facts(false), false).line()).doesNotContain("curl", "cloud-init");
        assertThat(script.parseVersions("any\n")).isNotEmpty();
        assertThat(script.install(Optional.empty(), "any\n").line()).contains("VERSION=");
        assertThat(script.checkOrigin().mutates()).isFalse();
    }

    private static HostFacts facts(boolean cloudInit) {
        return new HostFacts(
                "debian", "13", "trixie", "x86_64", "systemd", 2, "apt-get", "6.1", 1, 1, false, cloudInit);
    }
}
