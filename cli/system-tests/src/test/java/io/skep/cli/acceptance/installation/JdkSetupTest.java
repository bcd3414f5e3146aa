package io.skep.cli.acceptance.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a checkout obtains JDK 25 on a machine that has none. apt and the download are stubbed, so nothing is
 * installed.
 */
class JdkSetupTest {

    private static final String INSTALL =
            "home=$CHECKOUT; . \"$home/bin/setup.sh\"; install_jdk; echo \"JDK: $JAVA_HOME\"";

    @TempDir
    private Path root;

    private Programs programs;
    private Shell shell;

    @BeforeEach
    void stubRootOnLinux() throws IOException {
        programs = new Programs(Files.createDirectory(root.resolve("bin")));
        programs.script("id", "echo 0");
        programs.script("uname", "echo Linux x86_64");
        programs.script("dpkg", "echo amd64");
        programs.script("apt-get", "echo \"$*\" >> calls");
        programs.script("apt-cache", "true");
        programs.script("curl", "while [ \"$1\" != --output ]; do shift; done; echo tampered > \"$2\"");
        programs.script("unzip", "echo unpacked >> calls");
        programs.script("zstd", "true");
        shell = new Shell(root, Map.of("PATH", programs.path() + ":" + System.getenv("PATH")))
                .with("CHECKOUT", System.getProperty("skep.home"))
                .with("XDG_CACHE_HOME", root.resolve("cache"));
    }

    @Test
    void prefers_the_distribution_package() throws IOException, InterruptedException {
        programs.script("apt-cache", "echo '  Candidate: 25.0.1+8-1~deb13u1'");

        assertThat(shell.succeed(INSTALL)).contains("JDK: /usr/lib/jvm/java-25-openjdk-amd64");
        assertThat(root.resolve("calls"))
                .content()
                .contains("install -y --no-install-recommends openjdk-25-jdk-headless");
        assertThat(root.resolve("cache")).doesNotExist();
    }

    @Test
    void never_unpacks_a_download_with_the_wrong_checksum() throws InterruptedException {
        Result refused = shell.run(INSTALL);

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.text()).contains("conda-forge", "checksum", "Nothing was installed");
        assertThat(root.resolve("calls")).content().doesNotContain("unpacked", "install");
        assertThat(root.resolve("cache/skep/jdk")).isEmptyDirectory();
    }

    @Test
    void a_jdk_in_the_cache_is_not_downloaded_again() throws InterruptedException {
        String output = shell.succeed("""
                jdk=$("$CHECKOUT/bin/jdk.sh" --cached)
                mkdir -p "$jdk/bin"
                echo 'JAVA_VERSION="25.0.2"' > "$jdk/release"
                cp bin/zstd "$jdk/bin/javac"
                """ + INSTALL);

        assertThat(output).startsWith("JDK: " + root.resolve("cache/skep/jdk/openjdk-25"));
    }

    @Test
    void prints_instructions_on_a_platform_without_a_pinned_jdk() throws IOException, InterruptedException {
        programs.script("uname", "echo Darwin arm64");

        Result refused = shell.run(INSTALL);

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.text()).contains("Install a JDK 25 and set JAVA_HOME");
    }
}
