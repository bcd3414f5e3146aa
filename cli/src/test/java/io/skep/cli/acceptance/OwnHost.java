package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Finished;
import java.nio.file.Path;
import java.util.List;

/**
 * A host with a kernel of its own, past skep: it is asked by OpenSSH, as the file that each apply writes says. A lab host's container would
 * not do, as it holds the kernel and not what runs under it.
 */
record OwnHost(Example example, String name) {

    /** Runs a shell line as root; gives its lines. */
    List<String> on(String line) throws InterruptedException {
        Finished finished = attempt(line);
        assertThat(finished.exit())
                .as("%s said to %s:%n%s", name, line, finished.text())
                .isZero();
        return finished.text().lines().filter(each -> !each.isBlank()).toList();
    }

    /** The same, whatever it ends with. */
    Finished attempt(String line) throws InterruptedException {
        return new LocalCommand(
                        example.directory(),
                        "timeout",
                        "180",
                        "ssh",
                        "-F",
                        example.directory().resolve(Path.of(".skep", "ssh_config")).toString(),
                        "-o",
                        "LogLevel=ERROR",
                        name,
                        line)
                .run();
    }

    /** Where it is reached from this machine and by the other hosts. */
    String address() throws InterruptedException {
        return example.lab().address(name);
    }
}
