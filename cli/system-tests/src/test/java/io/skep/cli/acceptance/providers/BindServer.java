package io.skep.cli.acceptance.providers;

import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.plans.backends.remote.TestProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The real BIND on loopback, with the zone {@code example.test}, which anyone on this machine can update. */
record BindServer(Process process, int port) {

    static BindServer start(Path directory) throws IOException, InterruptedException {
        int port = TestProcesses.freePort();
        Files.writeString(
                directory.resolve("zone"),
                "@ 60 SOA ns.elsewhere.test. root 1 60 60 60 60\n@ 60 NS ns.elsewhere.test.\n");
        Path settings = Files.writeString(directory.resolve("named.conf"), """
                options {
                  directory "%s"; listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; };
                  recursion no; notify no; dnssec-validation no; pid-file none; session-keyfile none;
                };
                controls { };
                zone "example.test." { type primary; file "zone"; allow-update { 127.0.0.1; }; };
                """.formatted(directory, port));
        Process named = new LocalCommand(directory, "named", "-g", "-n", "1", "-c", settings.toString())
                .start()
                .process();
        TestProcesses.awaitListening(port, named);
        return new BindServer(named, port);
    }

    /** Returns the addresses of a name in the zone, such as {@code www}. */
    List<String> addresses(String name) throws IOException, InterruptedException {
        return TestProcesses.run(
                        List.of("dig", "@127.0.0.1", "-p", Integer.toString(port), "+short", name + ".example.test"))
                .lines()
                .toList();
    }

    void stop() throws InterruptedException {
        TestProcesses.stop(process);
    }
}
