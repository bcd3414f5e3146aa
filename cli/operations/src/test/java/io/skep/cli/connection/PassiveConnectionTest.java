package io.skep.cli.connection;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PassiveConnectionTest {

    /** A host whose socket reports every attempt to dial it. */
    private record SocketActivatedHost(boolean running) implements ReadOnlyConnection {
        @Override
        public CommandResult query(Command command) {
            return new CommandResult(running && command.equals(PassiveConnection.IS_SAFE_TO_DIAL) ? 0 : 3, "", "");
        }

        @Override
        public Optional<byte[]> download(String path) {
            return Optional.empty();
        }

        @Override
        public RemoteStream dial(String socketPath) throws RemoteException {
            throw new RemoteException("dialed " + socketPath, false);
        }
    }

    @Test
    void only_a_running_engine_is_dialed() throws Exception {
        ReadOnlyConnection stopped =
                new PassiveConnection("m1", new SocketActivatedHost(false)).prefetch(List.of(), List.of());
        ReadOnlyConnection running = new PassiveConnection("m1", new SocketActivatedHost(true));

        assertThatThrownBy(() -> stopped.dial("docker.sock")).hasMessage("the engine on m1 is not running");
        assertThatThrownBy(() -> running.dial("docker.sock")).hasMessage("dialed docker.sock");
    }
}
