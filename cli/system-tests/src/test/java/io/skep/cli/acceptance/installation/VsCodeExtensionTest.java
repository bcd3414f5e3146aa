package io.skep.cli.acceptance.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Shell;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the extension's package contains. It does not start VS Code. */
@Tag("slow")
@Tag("packages")
class VsCodeExtensionTest {
    @TempDir
    Path directory;

    private Shell shell() {
        return new Shell(directory, Map.of())
                .with("PACKAGES", PackageContract.PACKAGES)
                .with("INSTALLATION", System.getProperty("skep.installation"));
    }

    @BeforeEach
    void unpack() throws InterruptedException {
        shell().succeed("unzip -q \"$PACKAGES\"/skep-*.vsix");
    }

    @Test
    void has_skeps_version_and_a_checksum() throws InterruptedException {
        String version = shell().succeed("node -p 'require(\"./extension/package.json\").version'")
                .strip();

        assertThat(shell().succeed("\"$INSTALLATION\"/bin/skep version")).startsWith("skep v" + version);
        assertThat(directory.resolve("extension.vsixmanifest")).content().contains("Version=\"" + version + "\"");
        assertThat(shell().succeed("cd \"$PACKAGES\"; sha256sum -c SHA256SUMS"))
                .contains("skep-" + version + ".vsix: OK");
    }

    @Test
    void has_every_library_that_it_needs_with_its_license() throws InterruptedException {
        String libraries = shell().succeed("cd extension; npm ls --omit=dev --all --parseable");

        assertThat(libraries.lines().map(Path::of))
                .contains(directory.resolve("extension/node_modules/vscode-languageclient"))
                .allSatisfy(library -> assertThat(library).isDirectoryContaining("regex:(?i).*/license[^/]*"));
    }
}
