package io.skep.drivers.google;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The asynchronous operations of {@link FakeCompute}. Time advances by one tick per request, and an operation completes
 * on the second tick after it starts.
 */
final class Operations {

    private static final int LOOKS = 2;

    private static final class Operation {
        final JsonObject json = new JsonObject();
        final Runnable end;
        final String target;
        int looks = LOOKS;

        Operation(String target, Runnable end) {
            this.target = target;
            this.end = end;
        }
    }

    private final Map<String, Operation> all = new LinkedHashMap<>();
    private final Map<String, JsonObject> byRequest = new LinkedHashMap<>();

    /** If set, the error code and message with which the next operation fails instead of taking effect. */
    String @Nullable [] failure;

    JsonObject begin(String base, String scope, String target, String type, Runnable end, Runnable undo) {
        String[] wrong = failure;
        failure = null;
        Operation operation = new Operation(target, wrong == null ? end : undo);
        String name = "operation-" + (all.size() + 1);
        operation.json.addProperty("kind", "compute#operation");
        operation.json.addProperty("id", Long.toString(7_000_000_000_000_000_000L + all.size()));
        operation.json.addProperty("name", name);
        if (scope.startsWith("zones/")) {
            operation.json.addProperty("zone", base + scope);
        }
        operation.json.addProperty("operationType", type);
        operation.json.addProperty("targetLink", base + target);
        operation.json.addProperty("status", "RUNNING");
        operation.json.addProperty("progress", 0);
        if (wrong != null) {
            JsonObject error = new JsonObject();
            error.addProperty("code", wrong[0]);
            error.addProperty("message", wrong[1]);
            JsonArray errors = new JsonArray();
            errors.add(error);
            JsonObject holder = new JsonObject();
            holder.add("errors", errors);
            operation.json.add("error", holder);
        }
        all.put(scope + "/" + name, operation);
        return operation.json;
    }

    void remember(String request, JsonObject answer) {
        byRequest.put(request, answer);
    }

    @Nullable
    JsonObject ofRequest(String request) {
        return byRequest.get(request);
    }

    boolean under(String target) {
        return all.values().stream().anyMatch(each -> each.looks > 0 && each.target.equals(target));
    }

    JsonObject get(String path) {
        Operation operation = all.get(path);
        if (operation == null) {
            throw Refused.notFound(path);
        }
        return operation.json;
    }

    /** Advances time by one tick. */
    void look() {
        for (Operation operation : all.values()) {
            if (operation.looks > 0 && --operation.looks == 0) {
                operation.end.run();
                operation.json.addProperty("status", "DONE");
                operation.json.addProperty("progress", 100);
            }
        }
    }
}
