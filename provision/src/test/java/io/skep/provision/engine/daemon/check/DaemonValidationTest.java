package io.skep.provision.engine.daemon.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineService;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class DaemonValidationTest {

    @Test
    void a_static_dockerd_finds_its_proxy(@TempDir Path directory) throws Exception {
        Path binaries = Files.createDirectory(directory.resolve("static"));
        Path settings = Files.writeString(directory.resolve("daemon.json"), "{}");
        new LocalShell(binaries).stub("docker-proxy", "exit 0");
        LocalShell shell = new LocalShell(directory);
        shell.stub("dockerd", "if [ $1 = --help ]; then echo --validate; else command -v docker-proxy; fi");

        for (Command command : List.of(DaemonValidation.COMMAND, EngineService.VALIDATE)) {
            String line = command.line()
                    .replace(EngineFiles.STATIC_BINARIES, binaries.toString())
                    .replace(EngineFiles.DAEMON_JSON, settings.toString());
            assertThat(shell.run("printf '{}\\n{}\\n' | " + line))
                    .isEqualTo(new LocalShell.Result(0, binaries.resolve("docker-proxy") + "\n"));
        }
    }
}
