package io.skep.swarm.service.task;

import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.remote.Scripts;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The network namespace of a running container. A relay on the host connects from inside it, so it needs no route to the
 * container's networks, and no program in its image.
 *
 * <p>{@code docker system dial-stdio} cannot be that relay, because the Docker CLI first sends an HTTP ping to the port.
 *
 * @param addresses where a server in the container may listen, in the order to try
 */
public record ContainerNetwork(String host, long pid, List<String> addresses) {
    private static final String RELAY = Scripts.load(ContainerNetwork.class, "relay.sh");
    private static final int CONNECTED = '+';
    private static final int REFUSED = '-';

    public ContainerNetwork {
        addresses = List.copyOf(addresses);
    }

    /** Returns empty if the container does not run. Use the result at once, because process IDs are reused. */
    public static Optional<ContainerNetwork> read(EngineReader engine, String containerId)
            throws RemoteException, InterruptedException {
        return engine.find(ApiPath.to("/containers", containerId, "json"))
                .map(container -> new ContainerNetwork(
                        engine.host(), container.at("/State/Pid").asLong(0), addressesOf(container)))
                .filter(network -> network.pid() > 0);
    }

    /** Some servers listen only on the address of their hostname, and so not on the loopback. */
    private static List<String> addressesOf(JsonNode container) {
        Stream<String> own = container
                .at("/NetworkSettings/Networks")
                .valueStream()
                .map(network -> network.path("IPAddress").asString(""))
                .filter(address -> !address.isEmpty());
        return Stream.concat(Stream.of("127.0.0.1", "::1"), own).toList();
    }

    /** Opens a TCP connection, or returns empty if nothing listens on the port. Closing the stream's output is a half-close. */
    public Optional<RemoteStream> dial(Connection connection, int port)
            throws IOException, RemoteException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("exec", "nsenter", "--net=/proc/" + pid + "/ns/net"));
        command.addAll(relay(port));
        RemoteStream stream = connection.open(Command.mutating(command.toArray(String[]::new)));
        try {
            int answer = stream.in().read();
            if (answer == CONNECTED) {
                return Optional.of(stream);
            }
            if (answer != REFUSED) {
                throw new IOException("the relay ended without an answer");
            }
        } catch (IOException e) {
            stream.close();
            throw new RemoteException(
                    FailureMessage.of(e) + ". Check that " + host + " has bash and nsenter", /* retryable= */ false, e);
        }
        stream.close();
        return Optional.empty();
    }

    List<String> relay(int port) {
        // Under sshd, Bash would read root's .bashrc, whose output would reach the client.
        Stream<String> script = Stream.of("bash", "--norc", "-c", RELAY, "skep-forward", Integer.toString(port));
        return Stream.concat(script, addresses.stream()).toList();
    }
}
