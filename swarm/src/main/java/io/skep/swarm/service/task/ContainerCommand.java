package io.skep.swarm.service.task;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.MultiplexedStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a command in a running container like {@code docker exec}. If skep or the
 * connection fails, the command keeps running in the container until it exits.
 *
 * @param args the command and its arguments, which are not interpreted by a shell
 * @param env variables to set as {@code NAME=VALUE}, or to unset as {@code NAME}. The engine keeps them only in memory.
 * @param input the command's standard input, or empty to attach none
 */
public record ContainerCommand(String container, List<String> args, List<String> env, Optional<InputStream> input) {

    private static final Duration TIMEOUT = Duration.ofDays(365);

    /** The engine holds back the first of these keys. Its default, Ctrl-P, is a shell's key for the previous command. */
    private static final String DETACH_KEYS = "ctrl-^,.";

    public ContainerCommand {
        args = List.copyOf(args);
        env = List.copyOf(env);
    }

    /**
     * Runs the command on the engine that hosts the container, passes on its output as it arrives, and returns
     * the exit code.
     */
    public int run(EngineApi engine, MultiplexedStream.FrameListener output)
            throws RemoteException, InterruptedException {
        return create(engine, EngineJson.object().put("Tty", false)).start(output);
    }

    /** Prepares the command to run in a terminal. Engines before 23 ignore the size, and need a {@link ExecInstance#resize}. */
    public ExecInstance inTerminal(EngineApi engine, int rows, int columns)
            throws RemoteException, InterruptedException {
        ObjectNode terminal = EngineJson.object().put("Tty", true);
        terminal.putArray("ConsoleSize").add(rows).add(columns);
        return create(engine, terminal);
    }

    private ExecInstance create(EngineApi engine, ObjectNode terminal) throws RemoteException, InterruptedException {
        ObjectNode request = terminal.deepCopy()
                .put("AttachStdin", input.isPresent())
                .put("AttachStdout", true)
                .put("AttachStderr", true)
                .put("DetachKeys", DETACH_KEYS);
        ArrayNode command = request.putArray("Cmd");
        args.forEach(command::add);
        if (!env.isEmpty()) {
            env.forEach(request.putArray("Env")::add);
        }
        String id = engine.create(ApiPath.to("/containers", container, "exec"), request);
        return new ExecInstance(engine, id, terminal.put("Detach", false), input);
    }

    /** A command that the engine has accepted. */
    public record ExecInstance(EngineApi engine, String id, ObjectNode startRequest, Optional<InputStream> input) {

        /** Runs the command to its end, and returns its exit code. */
        public int start(MultiplexedStream.FrameListener output) throws RemoteException, InterruptedException {
            engine.post(ApiPath.to("/exec", id, "start"), startRequest, input, TIMEOUT, output);
            return engine.exitCode(id)
                    .orElseThrow(() -> RemoteException.outcomeUnknown(
                            engine.host() + ": the output stream ended, but the command is still running"));
        }

        /** Sets the size of the terminal. If the command has yet to start, the engine waits up to ten seconds for that. */
        public void resize(int rows, int columns) throws RemoteException, InterruptedException {
            engine.post(ApiPath.to("/exec", id, "resize")
                    .with("h", Integer.toString(rows))
                    .with("w", Integer.toString(columns)));
        }
    }
}
