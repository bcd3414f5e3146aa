package io.skep.swarm.task;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.LineAssembler;
import io.skep.swarm.engineapi.MultiplexedStream;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A command in a container that runs, as {@code docker exec}: without a terminal and without input. Whatever breaks, it goes on in the
 * container until it ends by itself.
 *
 * @param words as they are, with no shell between
 */
public record ContainerCommand(String container, List<String> words) {

    private static final Duration LIMIT = Duration.ofDays(365);

    public ContainerCommand {
        words = List.copyOf(words);
    }

    /** Runs it on the engine that has the container, telling each line as it comes; gives its exit status. */
    public int run(EngineApi engine, BiConsumer<MultiplexedStream.Channel, String> lines)
            throws RemoteException, InterruptedException {
        ObjectNode asked = EngineJson.object().put("AttachStdout", true).put("AttachStderr", true);
        ArrayNode command = asked.putArray("Cmd");
        words.forEach(command::add);
        String id = engine.post(ApiPath.to("/containers", container, "exec"), asked)
                .path("Id")
                .asString("");
        LineAssembler printed = new LineAssembler(lines);
        try {
            ObjectNode start = EngineJson.object().put("Detach", false).put("Tty", false);
            engine.post(ApiPath.to("/exec", id, "start"), start, LIMIT, printed);
        } finally {
            printed.end();
        }
        ObjectNode ended = engine.object(ApiPath.to("/exec", id, "json"));
        if (ended.path("Running").asBoolean(false)) {
            throw RemoteException.stillOpen(engine.host() + ": the command still runs, but tells nothing more");
        }
        return ended.path("ExitCode").asInt(0);
    }
}
