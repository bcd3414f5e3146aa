package io.skep.swarm.engineapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the client against the local Docker Engine by creating and deleting a network. */
@Tag("lab")
class LocalEngineTest {

    private static final String NAME = "skep-swarm-local-test";

    @Test
    void creates_and_deletes_a_network_and_receives_its_events() throws Exception {
        EngineApi engine = new EngineApi("localhost", new LocalSocketConnection());
        engine.delete(ApiPath.to("/networks", NAME));
        Instant before = Instant.now().minusSeconds(1);

        String id = engine.post(
                        ApiPath.to("/networks/create"), EngineJson.object().put("Name", NAME))
                .path("Id")
                .asString();
        assertThat(engine.getObject(ApiPath.to("/networks", id)).path("Name").asString())
                .isEqualTo(NAME);
        assertThatThrownBy(() -> engine.post(
                        ApiPath.to("/networks/create"),
                        EngineJson.object().put("Name", NAME).put("CheckDuplicate", true)))
                .isInstanceOfSatisfying(
                        EngineError.class, error -> assertThat(error.status()).isEqualTo(409))
                .hasMessageContaining("network with name " + NAME + " already exists");
        engine.delete(ApiPath.to("/networks", id));
        assertThat(engine.find(ApiPath.to("/networks", id))).isEmpty();

        List<String> actions = new ArrayList<>();
        ApiPath events = ApiPath.to("/events")
                .with("since", Long.toString(before.getEpochSecond()))
                .withFilters(Map.of("network", List.of(id)));
        engine.follow(new ApiRequest("GET", engine.withVersionPrefix(events), ""), Duration.ofSeconds(20), event -> {
            actions.add(event.path("Action").asString());
            return !actions.getLast().equals("destroy");
        });
        assertThat(actions).containsExactly("create", "destroy");
    }

    private record LocalSocketConnection() implements Connection {
        @Override
        public RemoteStream dial(String socketPath) throws RemoteException {
            try {
                SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socketPath));
                return new RemoteStream() {
                    @Override
                    public InputStream in() {
                        return Channels.newInputStream(channel);
                    }

                    @Override
                    public OutputStream out() {
                        return Channels.newOutputStream(channel);
                    }

                    @Override
                    public void close() throws IOException {
                        channel.close();
                    }
                };
            } catch (IOException e) {
                throw new RemoteException("localhost: " + e.getMessage(), true, e);
            }
        }

        @Override
        public CommandResult query(Command command) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<byte[]> download(String path) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CommandResult run(Command command) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CommandResult runDetached(String id, Command command, Consumer<String> lines) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void upload(byte[] content, String path, String mode) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void upload(Path file, String path) {
            throw new UnsupportedOperationException();
        }
    }
}
