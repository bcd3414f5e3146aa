package io.skep.drivers.machine;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs plugins from executables named {@code docker-machine-driver-NAME}. Docker Machine's core drivers are also found
 * in the {@code docker-machine} executable, unless that is a link to skep.
 *
 * @param searchPath the directories to search, in PATH format. It is parsed lazily, because every start of skep creates an
 *     instance.
 */
record PluginExecutables(String searchPath) implements Plugins {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
    private static final String ADDRESS = "(127\\.0\\.0\\.1|\\[::1]|localhost):\\d+";
    private static final Set<String> CORE_DRIVERS = Set.of(
            "amazonec2",
            "azure",
            "digitalocean",
            "exoscale",
            "generic",
            "google",
            "hyperv",
            "none",
            "openstack",
            "rackspace",
            "softlayer",
            "virtualbox",
            "vmwarefusion",
            "vmwarevcloudair",
            "vmwarevsphere");

    private Optional<Path> findExecutable(String name) {
        Stream<String> files = Stream.of("docker-machine-driver-" + name, "docker-machine");
        // The second candidate, docker-machine itself, counts only for a core driver.
        return files.limit(CORE_DRIVERS.contains(name) ? 2 : 1)
                .flatMap(file -> Stream.of(searchPath.split(File.pathSeparator))
                        .filter(directory -> !directory.isEmpty())
                        .map(directory -> Path.of(directory, file)))
                .filter(program -> Files.isExecutable(program) && !Files.isDirectory(program) && !isSkep(program))
                .findFirst();
    }

    private static boolean isSkep(Path program) {
        try {
            return program.toRealPath().endsWith("skep");
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public boolean isInstalled(String name) {
        return findExecutable(name).isPresent();
    }

    @Override
    public Plugin start(String name, Consumer<String> progress) throws RemoteException, InterruptedException {
        Inspection.refuse("start a process");
        Path program = findExecutable(name)
                .orElseThrow(() -> new RemoteException(
                        "Cannot find docker-machine-driver-" + name + " on the PATH"
                                + (CORE_DRIVERS.contains(name) ? ", or docker-machine, which includes this plugin" : "")
                                + ". Install the plugin",
                        /* retryable= */ false));
        try {
            PluginOutput output = PluginOutput.create();
            // Make the plugin ignore SIGINT. skep lets running steps finish after the first Ctrl-C,
            // but the signal reaches every process in the foreground group and would end the
            // plugin. A Go program that starts with a signal ignored keeps ignoring it.
            ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", "trap '' INT; exec \"$0\"", program.toString())
                    .redirectOutput(output.stdoutFile().toFile())
                    .redirectError(output.stderrFile().toFile());
            // A plugin serves requests only if it finds this fixed token, which Docker Machine
            // defines.
            builder.environment().putAll(Map.of("MACHINE_PLUGIN_TOKEN", "42", "MACHINE_PLUGIN_DRIVER_NAME", name));
            Process process = builder.start();
            try {
                return new RunningPlugin(name, process, awaitAddress(process, output), output, progress);
            } catch (IOException | InterruptedException e) {
                process.destroyForcibly().waitFor();
                output.delete();
                throw e;
            }
        } catch (IOException e) {
            String message = "Cannot start the plugin " + name + " (" + program + "): " + e.getMessage();
            throw new RemoteException(message, /* retryable= */ false, e);
        }
    }

    /** Waits for the plugin's first line of output, which is the address that it listens on. */
    private static String awaitAddress(Process process, PluginOutput output) throws IOException, InterruptedException {
        Backoff backoff =
                RetryPolicy.ofTimeout(START_TIMEOUT, Duration.ofMillis(10)).start();
        do {
            boolean alive = process.isAlive();
            List<String> lines = output.readNewLines();
            if (!lines.isEmpty() && !lines.getFirst().strip().matches(ADDRESS)) {
                throw new IOException(
                        "it is not a Docker Machine plugin. Its first line of output is: " + lines.getFirst());
            }
            if (!lines.isEmpty()) {
                return lines.getFirst().strip();
            }
            if (!alive) {
                throw new IOException("it exited immediately. Its last error output was: " + output.lastErrorLine());
            }
        } while (backoff.awaitNext());
        throw new IOException("it did not print its listen address within " + START_TIMEOUT.toSeconds() + " seconds"
                + Wording.lastOutput(output.lastErrorLine()));
    }

    @Override
    public Optional<String> terminateOrphan(Entries process) throws InterruptedException {
        return PluginProcessIdentity.of(process).terminate();
    }
}
