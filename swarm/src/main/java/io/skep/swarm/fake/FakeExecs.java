package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/** The commands that are run in containers of one fake engine; by the words it is told what they print. Safe for any thread. */
final class FakeExecs {

    private final Map<String, List<String>> begun = new ConcurrentHashMap<>();
    private final Map<String, Prepared> prepared = new ConcurrentHashMap<>();

    private record Prepared(int exit, String out, String err) {}

    /** Whoever runs these words gets this. */
    void answers(List<String> words, int exit, String out, String err) {
        prepared.put(String.join(" ", words), new Prepared(exit, out, err));
    }

    /** {@code parts} is the path in parts: {@code containers ID exec}, {@code exec ID start}, {@code exec ID json}. */
    FakeResponse answer(String[] parts, JsonNode body) {
        if (parts.length == 3 && parts[0].equals("containers") && parts[2].equals("exec")) {
            List<String> words = new ArrayList<>();
            body.path("Cmd").forEach(word -> words.add(word.asString("")));
            String id = "exec" + (begun.size() + 1) + parts[1];
            begun.put(id, words);
            return new FakeResponse(201, EngineJson.write(EngineJson.object().put("Id", id)));
        }
        List<String> words = parts.length == 3 ? begun.get(parts[1]) : null;
        if (words == null) {
            return FakeResponse.notFound("exec instance");
        }
        Prepared ending = prepared.getOrDefault(
                String.join(" ", words),
                new Prepared(127, "", "exec: \"" + words.getFirst() + "\": executable file not found in $PATH\n"));
        return parts[2].equals("start")
                ? new FakeResponse(200, frames(ending), StandardCharsets.ISO_8859_1, false)
                : FakeResponse.ok(EngineJson.object().put("Running", false).put("ExitCode", ending.exit()));
    }

    /** Cut where no line ends, as real engines do. */
    private static String frames(Prepared ending) {
        String out = FakeLogs.bytes(ending.out());
        int middle = out.length() / 2;
        String frames = out.isEmpty()
                ? ""
                : FakeLogs.frame(1, out.substring(0, middle)) + FakeLogs.frame(1, out.substring(middle));
        return ending.err().isEmpty() ? frames : frames + FakeLogs.frame(2, FakeLogs.bytes(ending.err()));
    }
}
