package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.plans.testing.HostJournals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs commands on a host that has its own kernel, bypassing skep. It uses OpenSSH with the configuration file that
 * each apply writes. {@code docker exec} would not work, because the lab host's container holds only the kernel and not
 * the system that runs on it.
 */
public record OwnKernelHost(Example example, String name) {

    public OwnKernelHost {
        HostJournals.watch(example.name() + "-" + name, ssh(example, name));
    }

    /** Runs a shell command line as root, expects success, and returns the non-blank output lines. */
    public List<String> exec(String line) throws InterruptedException {
        Result result = tryExec(line);
        assertThat(result.exitCode())
                .as("on %s, %s printed:%n%s", name, line, result.text())
                .isZero();
        return result.text().lines().filter(each -> !each.isBlank()).toList();
    }

    /** Runs a shell command line and returns its result, regardless of the exit code. */
    public Result tryExec(String line) throws InterruptedException {
        List<String> command = new ArrayList<>(ssh(example, name));
        command.add(line);
        return new LocalCommand(example.directory(), Map.of(), command).run();
    }

    private static List<String> ssh(Example example, String name) {
        String config =
                example.directory().resolve(Path.of(".skep", "ssh_config")).toString();
        return List.of("timeout", "180", "ssh", "-F", config, "-o", "LogLevel=ERROR", name);
    }

    /** Returns the address at which this machine and the other hosts reach the host. */
    public String address() throws InterruptedException {
        return example.lab().address(name);
    }
}
