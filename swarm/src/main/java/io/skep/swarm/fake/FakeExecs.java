package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * Simulates {@code docker exec} in the containers of one fake engine. Results are stubbed by command line.
 *
 * <p>Thread-safe.
 */
final class FakeExecs {

    private final Map<String, List<String>> argsByExecId = new ConcurrentHashMap<>();
    private final Map<String, ExecResult> stubs = new ConcurrentHashMap<>();

    private record ExecResult(int exit, String out, String err) {}

    /** Stubs the exit code and output of a command. */
    void stub(List<String> args, int exit, String out, String err) {
        stubs.put(String.join(" ", args), new ExecResult(exit, out, err));
    }

    /**
     * Handles an exec request.
     *
     * @param parts the path segments: {@code containers ID exec}, {@code exec ID start} or {@code exec ID json}
     */
    FakeResponse handle(String[] parts, JsonNode body) {
        if (parts.length == 3 && parts[0].equals("containers") && parts[2].equals("exec")) {
            List<String> args = new ArrayList<>();
            body.path("Cmd").forEach(arg -> args.add(arg.asString("")));
            String id = "exec" + (argsByExecId.size() + 1) + parts[1];
            argsByExecId.put(id, args);
            return FakeResponse.created(EngineJson.object().put("Id", id));
        }
        List<String> args = parts.length == 3 ? argsByExecId.get(parts[1]) : null;
        if (args == null) {
            return FakeResponse.notFound("exec instance");
        }
        ExecResult result = stubs.getOrDefault(
                String.join(" ", args),
                new ExecResult(127, "", "exec: \"" + args.getFirst() + "\": executable file not found in $PATH\n"));
        return parts[2].equals("start")
                ? new FakeResponse(200, frames(result), StandardCharsets.ISO_8859_1, false)
                : FakeResponse.ok(EngineJson.object().put("Running", false).put("ExitCode", result.exit()));
    }

    /** Encodes the output as stream frames. Standard output is split in the middle of a line, as real engines do. */
    private static String frames(ExecResult result) {
        String out = FakeLogs.toByteString(result.out());
        int middle = out.length() / 2;
        String frames = out.isEmpty()
                ? ""
                : FakeLogs.frame(1, out.substring(0, middle)) + FakeLogs.frame(1, out.substring(middle));
        return result.err().isEmpty() ? frames : frames + FakeLogs.frame(2, FakeLogs.toByteString(result.err()));
    }
}
