package io.skep.cli.live;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the program behind {@code ./dev live} for a test. It gets a JVM of its own, because drivers read the process's
 * environment, and a process group of its own, as in a terminal. Requires the system property {@code skep.installation}.
 */
public record LiveProcess(Process process, Path workDirectory) implements AutoCloseable {

    private static final String OUTPUT = "output.txt";

    /**
     * Starts a run.
     *
     * @param workDirectory a new or empty directory for the report, the output and the run's own topology
     * @param environment the variables to add to those of this process
     * @param input what the user types, such as {@code "yes\n"}
     */
    public static LiveProcess start(
            String driver, Path topologyDirectory, Path workDirectory, Map<String, String> environment, String input)
            throws IOException {
        String installation = System.getProperty("skep.installation");
        // A build in the background passes on that it ignores SIGINT.
        List<String> command = new ArrayList<>(List.of("setsid", "env", "--default-signal=INT"));
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=/etc/hosts",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dslf4j.internal.verbosity=ERROR",
                "-Dskep.installation=" + installation,
                "-cp",
                testClasses() + File.pathSeparator + installation + "/lib/*",
                LiveRun.class.getName(),
                driver,
                topologyDirectory.toString(),
                Files.createDirectories(workDirectory).toString()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(Files.writeString(workDirectory.resolve("input.txt"), input)
                        .toFile())
                .redirectErrorStream(true)
                .redirectOutput(workDirectory.resolve(OUTPUT).toFile());
        builder.environment().putAll(environment);
        return new LiveProcess(builder.start(), workDirectory);
    }

    /** Waits for the run to end, and returns its exit code. */
    public int waitFor() throws InterruptedException {
        return process.waitFor();
    }

    /** Sends SIGINT to the run and to its children, as Ctrl-C does. */
    public void pressCtrlC() throws IOException, InterruptedException {
        Process kill = new ProcessBuilder("bash", "-c", "kill -INT -- -" + process.pid())
                .redirectErrorStream(true)
                .start();
        String complaint = kill.inputReader().readAllAsString();
        if (kill.waitFor() != 0) {
            throw new IOException("cannot signal the run: " + complaint);
        }
    }

    /** Returns what the run has printed so far. */
    public String output() throws IOException {
        return Files.readString(workDirectory.resolve(OUTPUT));
    }

    public String report() throws IOException {
        return Files.readString(workDirectory.resolve(LiveReport.FILE));
    }

    /** Kills a run that has not ended, without its clean-up. */
    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    private static Path testClasses() {
        try {
            return Path.of(LiveRun.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
