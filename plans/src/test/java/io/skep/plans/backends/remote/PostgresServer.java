package io.skep.plans.backends.remote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the system's PostgreSQL server in a temporary directory, on a free local port. */
public final class PostgresServer {
    public static final String PASSWORD = "correct horse battery";

    private static @Nullable PostgresServer shared;

    private final Path directory;
    private final Process process;
    private final int port;

    private PostgresServer(Path directory, Process process, int port) {
        this.directory = directory;
        this.process = process;
        this.port = port;
    }

    /**
     * Returns the server that all tests in this process share, each with a state of its own. It stops when the process
     * exits.
     */
    public static synchronized PostgresServer shared() throws IOException, InterruptedException {
        if (shared == null) {
            shared = start();
            Runtime.getRuntime().addShutdownHook(new Thread(shared::stopAtExit));
        }
        return shared;
    }

    public static PostgresServer start() throws IOException, InterruptedException {
        Path binDirectory = findBinDirectory();
        Path directory = Path.of(TestProcesses.run(asServerUser("mktemp", "-d")).strip());
        Path password = directory.resolve("password");
        TestProcesses.run(asServerUser("sh", "-c", "echo '" + PASSWORD + "' >" + password));
        Path data = directory.resolve("data");
        TestProcesses.run(asServerUser(
                binDirectory.resolve("initdb").toString(),
                "--no-sync",
                "--auth=scram-sha-256",
                "--username=bee",
                "--pwfile=" + password,
                "-D",
                data.toString()));
        int port = TestProcesses.freePort();
        List<String> args = asServerUser(
                binDirectory.resolve("postgres").toString(),
                "-D",
                data.toString(),
                "-p",
                Integer.toString(port),
                "-c",
                "listen_addresses=127.0.0.1",
                "-c",
                "unix_socket_directories=" + directory,
                // Like skep, the tests keep a client's connection until the process exits.
                "--max_connections=300",
                "--fsync=off");
        Process process = new ProcessBuilder(args)
                .redirectErrorStream(true)
                .redirectOutput(Files.createTempFile("postgres", ".log").toFile())
                .start();
        TestProcesses.awaitListening(port, process);
        return new PostgresServer(directory, process, port);
    }

    public int port() {
        return port;
    }

    public void stop() throws InterruptedException, IOException {
        // The process may be a wrapper such as runuser, so signal its descendants to stop the server itself.
        process.descendants().forEach(ProcessHandle::destroy);
        TestProcesses.stop(process);
        TestProcesses.run(asServerUser("rm", "-rf", directory.toString()));
    }

    private void stopAtExit() {
        try {
            stop();
        } catch (InterruptedException | IOException e) {
            throw new IllegalStateException("cannot remove the PostgreSQL server in " + directory, e);
        }
    }

    /**
     * Returns a command that runs as the postgres user if the tests run as root, which the server refuses to run as.
     */
    private static List<String> asServerUser(String... args) {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("runuser", "-u", "postgres", "--"));
        }
        command.addAll(List.of(args));
        return command;
    }

    private static Path findBinDirectory() throws IOException {
        Path installRoot = Path.of("/usr/lib/postgresql");
        if (Files.isDirectory(installRoot)) {
            try (Stream<Path> versions = Files.list(installRoot)) {
                return versions.map(version -> version.resolve("bin"))
                        .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                        .max(Comparator.comparing(Path::toString))
                        .orElseThrow(PostgresServer::notInstalledError);
            }
        }
        throw notInstalledError();
    }

    private static IllegalStateException notInstalledError() {
        return new IllegalStateException("This test needs a PostgreSQL server. Run `apt-get install -y postgresql`.");
    }
}
