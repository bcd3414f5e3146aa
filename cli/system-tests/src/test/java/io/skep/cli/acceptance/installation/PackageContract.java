package io.skep.cli.acceptance.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Shell;
import io.skep.cli.context.SkepVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what every package of skep guarantees. The package is unpacked into a path with spaces, and is run through a
 * chain of symbolic links, with no Java and no Maven on the PATH.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PackageContract {

    /** The directory where ./dev puts the packages for the tests. */
    static final Path PACKAGES = Path.of(System.getProperty("skep.home"), "target", "packages");

    private Path root;
    private Programs path;
    private Shell base;

    /** Unpacks the package into the shell's directory, and returns the path of its {@code skep} command. */
    abstract Path unpack(Shell shell) throws InterruptedException;

    /** Returns the JAVA_HOME that this package needs. */
    String javaHome() {
        return "";
    }

    @BeforeAll
    void install(@TempDir Path temporary) throws IOException, InterruptedException {
        root = temporary;
        Path programs = Files.createDirectory(root.resolve("my programs"));
        path = Programs.allExcept("java.*|mvn.*|skep", root.resolve("path"));
        Path launcher = unpack(new Shell(programs, Map.of()).with("PACKAGES", PACKAGES));
        Files.createSymbolicLink(root.resolve("link"), root.relativize(launcher));
        Files.createSymbolicLink(path.directory().resolve("skep"), Path.of("../link"));
        base = new Shell(root, Map.of("PATH", path.path(), "JAVA_HOME", javaHome()))
                .with("INSTALLATION", launcher.toRealPath().resolveSibling("..").normalize());
        base.succeed("chmod 755 . path 'my programs'");
    }

    @AfterAll
    void removePrograms() throws IOException {
        path.remove();
    }

    /** Returns a shell in a new, empty directory. Its INSTALLATION variable holds the installation directory. */
    final Shell shellIn(String directory) throws IOException {
        return new Shell(Files.createDirectory(root.resolve(directory)), base.environment());
    }

    @Test
    void the_quickstart_serves_its_page_and_leaves_nothing_behind() throws IOException, InterruptedException {
        Shell shell = shellIn("my quickstart");
        Lab lab = new Lab("first-" + getClass().getSimpleName());
        lab.removeAll();
        try {
            assertThat(shell.succeed("skep init -example quickstart")).contains("Next, run: skep apply");
            Path topology = shell.directory().resolve("main.hcl");
            Files.writeString(
                    topology, Files.readString(topology).replace("\"quickstart\"", "\"" + lab.topology() + "\""));

            String applied = shell.succeed("echo yes | skep apply");

            assertThat(applied).doesNotContainIgnoringCase("warning");
            assertThat(lab.nodes("manager"))
                    .isEqualTo(new TreeMap<>(Map.of(
                            "manager", "Ready Active Leader", "worker-1", "Ready Active", "worker-2", "Ready Active")));
            assertThat(lab.services("manager")).isEqualTo(new TreeMap<>(Map.of("web", "3/3")));
            Matcher curl =
                    Pattern.compile("\"(curl [^\"]+)\"").matcher(applied.substring(applied.lastIndexOf("Outputs:")));
            assertThat(curl.find()).as(applied).isTrue();
            assertThat(shell.with("no_proxy", "*").succeed(curl.group(1))).contains("Hello from manager");
            assertThat(shell.succeed("skep plan -detailed-exitcode")).contains("No changes");

            Set<String> volumes = lab.volumes();
            shell.succeed("skep destroy -auto-approve");

            assertThat(lab.hosts()).isEmpty();
            assertThat(lab.networks()).isEmpty();
            assertThat(lab.allVolumes()).doesNotContainAnyElementsOf(volumes);
        } finally {
            lab.removeAll();
        }
    }

    @Test
    void a_user_who_is_not_root_can_apply_and_validate() throws IOException, InterruptedException {
        Shell shell = shellIn("unprivileged");

        String output = shell.succeed("""
                chmod 777 .
                as=
                [ "$(id -u)" != 0 ] || as="setpriv --reuid=65534 --regid=65534 --clear-groups"
                $as skep -chdir=memory init -example stack
                $as skep -chdir=memory apply -auto-approve
                $as skep -chdir=cloud init -example aws
                $as skep -chdir=cloud validate
                """);

        assertThat(output).contains("Apply complete", "valid");
    }

    @Test
    void every_driver_is_included_and_the_installation_is_never_written_to() throws IOException, InterruptedException {
        Shell shell = shellIn("drivers");
        String listing = "find \"$INSTALLATION\" -printf '%p %s %T@\\n' | sort";
        String before = shell.succeed(listing);

        for (String cloud : new String[] {"aws", "google", "jclouds"}) {
            assertThat(shell.succeed("skep -chdir=%1$s init -example %1$s; skep -chdir=%1$s validate".formatted(cloud)))
                    .contains("valid")
                    .doesNotContain("building");
        }
        assertThat(shell.succeed("skep init -example stack; skep graph -type=svg"))
                .contains("<svg");

        assertThat(shell.succeed(listing)).isEqualTo(before);
    }

    @Test
    void it_prints_its_version_and_completes_its_commands() throws IOException, InterruptedException {
        Shell shell = shellIn("version");

        assertThat(shell.succeed("skep version")).startsWith("skep v" + SkepVersion.NUMBER + "\n");
        assertThat(shell.with("COMPLETION", shareDirectory(shell) + "/bash-completion/completions/skep")
                        .succeed("""
                                bash -c '. "$COMPLETION"; COMP_LINE="skep dest"; COMP_WORDS=(skep dest); COMP_CWORD=1
                                    compopt() { :; }; _complete_skep; echo "${COMPREPLY[@]}"'
                                """))
                .isEqualTo("destroy\n");
    }

    @Test
    void it_has_man_pages_and_lists_every_library_that_it_ships() throws IOException, InterruptedException {
        Shell shell = shellIn("documents");
        shell = shell.with("SHARE", shareDirectory(shell));

        assertThat(shell.succeed("zcat -f \"$SHARE\"/man/man1/skep-apply.1*")).contains(".TH", "auto\\-approve");
        assertThat(shell.succeed("zcat -f \"$SHARE\"/man/man1/skep-state-list.1*"))
                .contains("skep state list");
        String bom = shell.succeed("cat \"$SHARE\"/doc/skep/skep-*.cdx.json");
        String notices = shell.succeed("cat \"$SHARE\"/doc/skep/THIRD-PARTY-NOTICES.txt");
        assertThat(bom).contains("CycloneDX").doesNotContain("junit");
        assertThat(shell.succeed("cd \"$INSTALLATION\"; find lib drivers -name '*.jar' -printf '%f\\n'")
                        .lines()
                        .filter(jar -> !jar.endsWith("-" + SkepVersion.NUMBER + ".jar")))
                .hasSizeGreaterThan(50)
                .allSatisfy(jar -> {
                    Matcher parts = Pattern.compile("(.+?)-(\\d.*)\\.jar").matcher(jar);
                    assertThat(parts.matches()).as(jar).isTrue();
                    assertThat(bom.contains("/" + parts.group(1) + "@" + parts.group(2) + "?"))
                            .as("%s is in the SBOM", jar)
                            .isTrue();
                    assertThat(notices.contains(":" + parts.group(1) + ":" + parts.group(2) + "\n"))
                            .as("%s is in the notices", jar)
                            .isTrue();
                });
    }

    /** Returns the directory that contains the man pages, completions and documents. */
    String shareDirectory(Shell shell) {
        return shell.environment().get("INSTALLATION") + "/share";
    }
}
