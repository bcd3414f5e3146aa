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
final class FakeComputeOperations {

    private static final int TICKS_TO_COMPLETE = 2;

    private static final class Operation {
        final JsonObject json = new JsonObject();
        final Runnable onCompletion;
        final String target;
        int remainingTicks = TICKS_TO_COMPLETE;

        Operation(String target, Runnable onCompletion) {
            this.target = target;
            this.onCompletion = onCompletion;
        }
    }

    private final Map<String, Operation> byPath = new LinkedHashMap<>();
    private final Map<String, JsonObject> byRequestId = new LinkedHashMap<>();

    /** If set, the error code and message with which the next operation fails instead of taking effect. */
    String @Nullable [] nextFailure;

    JsonObject start(
            String baseUrl, String scope, String target, String type, Runnable onCompletion, Runnable onFailure) {
        String[] injectedFailure = nextFailure;
        nextFailure = null;
        Operation operation = new Operation(target, injectedFailure == null ? onCompletion : onFailure);
        String name = "operation-" + (byPath.size() + 1);
        operation.json.addProperty("kind", "compute#operation");
        operation.json.addProperty("id", Long.toString(7_000_000_000_000_000_000L + byPath.size()));
        operation.json.addProperty("name", name);
        if (scope.startsWith("zones/")) {
            operation.json.addProperty("zone", baseUrl + scope);
        }
        operation.json.addProperty("operationType", type);
        operation.json.addProperty("targetLink", baseUrl + target);
        operation.json.addProperty("status", "RUNNING");
        operation.json.addProperty("progress", 0);
        if (injectedFailure != null) {
            JsonObject error = new JsonObject();
            error.addProperty("code", injectedFailure[0]);
            error.addProperty("message", injectedFailure[1]);
            JsonArray errors = new JsonArray();
            errors.add(error);
            JsonObject holder = new JsonObject();
            holder.add("errors", errors);
            operation.json.add("error", holder);
        }
        byPath.put(scope + "/" + name, operation);
        return operation.json;
    }

    void remember(String requestId, JsonObject response) {
        byRequestId.put(requestId, response);
    }

    @Nullable
    JsonObject findByRequestId(String requestId) {
        return byRequestId.get(requestId);
    }

    boolean isInProgress(String target) {
        return byPath.values().stream()
                .anyMatch(operation -> operation.remainingTicks > 0 && operation.target.equals(target));
    }

    JsonObject get(String path) {
        Operation operation = byPath.get(path);
        if (operation == null) {
            throw FakeComputeException.notFound(path);
        }
        return operation.json;
    }

    /** Advances time by one tick. */
    void tick() {
        for (Operation operation : byPath.values()) {
            if (operation.remainingTicks > 0 && --operation.remainingTicks == 0) {
                operation.onCompletion.run();
                operation.json.addProperty("status", "DONE");
                operation.json.addProperty("progress", 100);
            }
        }
    }
}
