package io.skep.drivers.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the errors for executables that are missing or are not plugins. */
class PluginProgramsTest {

    @TempDir
    Path directory;

    private void writeProgram(String file, String script) throws IOException {
        Path program = Files.writeString(directory.resolve(file), "#!/bin/sh\n" + script + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
    }

    private void assertStartFails(String name, String... messageParts) {
        assertThatThrownBy(() -> new PluginExecutables("/nowhere::" + directory).start(name, line -> {}))
                .isInstanceOf(RemoteException.class)
                .hasMessageContainingAll(messageParts);
    }

    @Test
    void names_the_executable_of_a_missing_plugin() {
        assertStartFails("linode", "Cannot find docker-machine-driver-linode on the PATH. Install the plugin");
        assertStartFails("softlayer", "docker-machine-driver-softlayer", "or docker-machine, which includes");
    }

    @Test
    void docker_machine_provides_only_its_core_drivers() throws IOException {
        writeProgram("docker-machine", "echo for $MACHINE_PLUGIN_DRIVER_NAME with $MACHINE_PLUGIN_TOKEN");

        assertStartFails(
                "softlayer", "it is not a Docker Machine plugin. Its first line of output is: for softlayer with 42");
        assertThat(new PluginExecutables("/nowhere::" + directory).isInstalled("linode"))
                .isFalse();
    }

    @Test
    void skep_linked_as_docker_machine_provides_no_drivers() throws IOException {
        writeProgram("skep", "echo skep");
        Files.createSymbolicLink(directory.resolve("docker-machine"), directory.resolve("skep"));

        assertStartFails("softlayer", "Cannot find docker-machine-driver-softlayer on the PATH, or docker-machine");
    }

    @Test
    void reports_the_error_output_of_a_plugin_that_exits_immediately() throws IOException {
        writeProgram("docker-machine-driver-linode", "echo no library >&2; exit 3");

        assertStartFails("linode", "): it exited immediately. Its last error output was: no library");
    }
}
