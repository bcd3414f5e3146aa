package io.skep.provision.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.provision.engine.daemon.check.Leftovers;
import io.skep.provision.engine.installer.debian.DebianPackages;
import io.skep.provision.warning.EngineWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts in a real shell. */
@Tag("tools")
class FirstInstallationTest {

    @TempDir
    Path root;

    @Test
    void lists_the_conflicting_packages_that_are_installed() throws Exception {
        new LocalShell(root).stub("dpkg-query", """
                for name; do
                  case $name in podman-docker | containerd.io | runc) echo "installed $name" ;; docker-ce) echo "config-files $name" ;; esac
                done""");

        List<Diagnostic> warnings = warnings();

        ExpectedWarnings.assertRaised(EngineWarnings.ENGINE_REMOVES_PACKAGES, warnings);
        assertThat(warnings).singleElement().asString().contains("removes containerd.io, podman-docker.");
    }

    @Test
    void names_only_the_old_containers_that_an_engine_starts() throws Exception {
        container("cron", "always", true);
        container("proxy", "unless-stopped", false);
        container("retired", "unless-stopped", true);
        container("once", "no", false);

        new LocalShell(root).stub("dpkg-query", "exit 1");

        List<Diagnostic> warnings = warnings();

        ExpectedWarnings.assertRaised(EngineWarnings.OLD_CONTAINERS_START, warnings);
        assertThat(warnings).singleElement().asString().contains("starts: cron, proxy.");
    }

    private List<Diagnostic> warnings() throws IOException, InterruptedException {
        Command command = Leftovers.command(root.toString(), new DebianPackages().conflicts());
        LocalShell.Result result = new LocalShell(root).run(command.line());
        Leftovers found = Leftovers.parse(new CommandResult(result.exit(), result.output(), ""));
        return FirstInstallation.warnings(Address.of("engine", "a"), found, /* rootless= */ false);
    }

    private void container(String name, String policy, boolean stopped) throws IOException {
        Path directory = Files.createDirectories(root.resolve("containers").resolve(name));
        Files.writeString(directory.resolve("hostconfig.json"), "{\"RestartPolicy\":{\"Name\":\"" + policy + "\"}}");
        Files.writeString(
                directory.resolve("config.v2.json"),
                "{\"Name\":\"/" + name + "\",\"HasBeenManuallyStopped\":" + stopped + "}");
    }
}
