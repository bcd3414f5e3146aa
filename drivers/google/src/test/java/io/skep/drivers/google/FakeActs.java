package io.skep.drivers.google;

import com.google.gson.JsonObject;
import java.util.Map;
import java.util.Objects;

/**
 * Handles the mutating requests of {@link FakeCompute}. Each request is validated, becomes visible immediately as in
 * progress, and completes a little later.
 */
record FakeActs(FakeCompute compute, String base) {

    JsonObject act(String verb, String path, JsonObject body) {
        if (path.startsWith("global/firewalls")) {
            return verb.equals("POST") ? rule(path, body) : removal("global", path, compute.firewalls.all);
        }
        String[] part = path.split("/", -1);
        String scope = part[0] + "/" + part[1];
        if (part.length == 3 && verb.equals("POST")) {
            return instance(scope, part[1], body);
        }
        String target = scope + "/instances/" + part[3];
        if (part.length == 4 && verb.equals("DELETE")) {
            JsonObject operation = removal(scope, target, compute.instances.all);
            Objects.requireNonNull(compute.instances.all.get(target)).addProperty("status", "STOPPING");
            return operation;
        }
        JsonObject instance = settled(target, compute.instances.all);
        return switch (part[4]) {
            case "start" -> started(scope, target, instance, "TERMINATED");
            case "stop" -> {
                instance.addProperty("status", "STOPPING");
                yield begin(scope, target, "stop", () -> instance.addProperty("status", "TERMINATED"), () -> {});
            }
            case "resume" -> started(scope, target, instance, "SUSPENDED");
            case "setMetadata", "setTags", "setLabels" -> {
                compute.instances.change(instance, part[4], body);
                yield begin(scope, target, part[4], () -> {}, () -> {});
            }
            default -> throw Refused.notFound(path);
        };
    }

    private JsonObject instance(String scope, String zone, JsonObject body) {
        String target = scope + "/instances/" + FakeInstances.text(body, "name");
        free(target, compute.instances.all);
        compute.instances.add(base, zone, body);
        compute.instances.all.put(target, body);
        return begin(
                scope,
                target,
                "insert",
                () -> body.addProperty("status", "RUNNING"),
                () -> compute.instances.all.remove(target));
    }

    private JsonObject rule(String path, JsonObject body) {
        String target = path + "/" + FakeInstances.text(body, "name");
        free(target, compute.firewalls.all);
        compute.firewalls.add(base, body);
        compute.firewalls.all.put(target, body);
        return begin("global", target, "insert", () -> {}, () -> compute.firewalls.all.remove(target));
    }

    private JsonObject started(String scope, String target, JsonObject instance, String from) {
        if (!FakeInstances.text(instance, "status").equals(from)) {
            throw Refused.invalid("The instance is not " + from + ".");
        }
        instance.addProperty("status", "STAGING");
        return begin(scope, target, "start", () -> instance.addProperty("status", "RUNNING"), () -> {});
    }

    private JsonObject removal(String scope, String target, Map<String, JsonObject> things) {
        settled(target, things);
        return begin(scope, target, "delete", () -> things.remove(target), () -> {});
    }

    private JsonObject begin(String scope, String target, String type, Runnable end, Runnable undo) {
        return compute.operations.begin(base, scope, target, type, end, undo);
    }

    private static void free(String target, Map<String, JsonObject> things) {
        if (things.containsKey(target)) {
            throw new Refused(409, "alreadyExists", "The resource 'projects/acme/" + target + "' already exists");
        }
    }

    private JsonObject settled(String target, Map<String, JsonObject> things) {
        JsonObject thing = things.get(target);
        if (thing == null) {
            throw Refused.notFound("projects/acme/" + target);
        }
        if (compute.operations.under(target)) {
            throw new Refused(400, "resourceNotReady", "The resource 'projects/acme/" + target + "' is not ready");
        }
        return thing;
    }
}
