package io.skep.provision.ssh;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A process that runs a detached command and prints its lines; tests kill it. Arguments: address, key file, host key, id, script. */
final class DetachedClient {

    private DetachedClient() {}

    public static void main(String[] args) throws Exception {
        HostTrust trust = new HostTrust.PublicKey(args[2]);
        Endpoint endpoint = new Endpoint(args[0], 22, "root", Optional.of(Path.of(args[1])), trust);
        try (SshConnections connections = TestConnections.open(Optional.empty())) {
            connections
                    .connect("detached", endpoint, Duration.ofSeconds(30), _ -> {})
                    .runDetached(args[3], Command.mutating("sh", "-c", args[4]), System.out::println);
        }
    }
}
