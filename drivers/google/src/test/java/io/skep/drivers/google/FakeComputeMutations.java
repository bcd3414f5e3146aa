package io.skep.drivers.google;

import com.google.gson.JsonObject;
import java.util.Map;

/**
 * Handles the mutating requests of {@link FakeCompute}. Each request is validated, becomes visible immediately as in
 * progress, and completes a little later.
 */
record FakeComputeMutations(FakeCompute compute, String baseUrl) {

    JsonObject handle(String method, String path, JsonObject body) {
        if (path.startsWith("global/firewalls")) {
            return method.equals("POST")
                    ? insertFirewall(path, body)
                    : delete("global", path, compute.firewalls.byPath);
        }
        String[] segments = path.split("/", -1);
        String scope = segments[0] + "/" + segments[1];
        if (segments.length == 3 && method.equals("POST")) {
            return insertInstance(scope, segments[1], body);
        }
        String target = scope + "/" + segments[2] + "/" + segments[3];
        if (segments[2].equals("disks") && method.equals("DELETE")) {
            return deleteDisk(scope, target);
        }
        if (segments.length == 4 && method.equals("DELETE")) {
            requireReady(target, compute.instances.byPath).addProperty("status", "STOPPING");
            return startOperation(scope, target, "delete", () -> compute.removeInstance(target), () -> {});
        }
        JsonObject instance = requireReady(target, compute.instances.byPath);
        return switch (segments[4]) {
            case "start" -> startInstance(scope, target, instance, "TERMINATED");
            case "stop" -> {
                instance.addProperty("status", "STOPPING");
                yield startOperation(
                        scope, target, "stop", () -> instance.addProperty("status", "TERMINATED"), () -> {});
            }
            case "resume" -> startInstance(scope, target, instance, "SUSPENDED");
            case "setMetadata", "setTags", "setLabels" -> {
                compute.instances.update(instance, segments[4], body);
                yield startOperation(scope, target, segments[4], () -> {}, () -> {});
            }
            default -> throw FakeComputeException.notFound(path);
        };
    }

    private JsonObject insertInstance(String scope, String zone, JsonObject body) {
        String target = scope + "/instances/" + FakeInstances.requireString(body, "name");
        requireAbsent(target, compute.instances.byPath);
        compute.instances.add(baseUrl, zone, body);
        compute.limits.admit(zone, body);
        compute.instances.byPath.put(target, body);
        compute.faults.created(target);
        if (compute.faults.isOutOfCapacity()) {
            compute.operations.nextFailure =
                    new String[] {"ZONE_RESOURCE_POOL_EXHAUSTED", "The zone does not have enough resources available."};
        } else if (compute.faults.isOverQuota()) {
            compute.operations.nextFailure =
                    new String[] {"QUOTA_EXCEEDED", "Quota 'CPUS' exceeded. Limit: 8.0 in region europe-west1."};
        }
        if (compute.operations.nextFailure == null) {
            compute.bootGuest(body);
        }
        return startOperation(
                scope,
                target,
                "insert",
                () -> body.addProperty("status", "RUNNING"),
                () -> compute.instances.byPath.remove(target));
    }

    private JsonObject insertFirewall(String path, JsonObject body) {
        String target = path + "/" + FakeInstances.requireString(body, "name");
        requireAbsent(target, compute.firewalls.byPath);
        compute.firewalls.add(baseUrl, body);
        compute.firewalls.byPath.put(target, body);
        compute.faults.created(target);
        return startOperation("global", target, "insert", () -> {}, () -> compute.firewalls.byPath.remove(target));
    }

    private JsonObject startInstance(String scope, String target, JsonObject instance, String requiredStatus) {
        if (!FakeInstances.requireString(instance, "status").equals(requiredStatus)) {
            throw FakeComputeException.invalid("The instance is not " + requiredStatus + ".");
        }
        instance.addProperty("status", "STAGING");
        compute.instances.renewAddress(instance);
        return startOperation(scope, target, "start", () -> instance.addProperty("status", "RUNNING"), () -> {});
    }

    private JsonObject deleteDisk(String scope, String target) {
        if (!compute.instances.retainedDisks.contains(target)) {
            throw FakeComputeException.notFound("projects/acme/" + target);
        }
        if (compute.instances.byPath.containsKey(target.replaceFirst("/disks/(.*)-disk$", "/instances/$1"))) {
            throw new FakeComputeException(
                    400, "resourceInUseByAnotherResource", "The disk resource '" + target + "' is already being used");
        }
        return startOperation(scope, target, "delete", () -> compute.instances.retainedDisks.remove(target), () -> {});
    }

    private JsonObject delete(String scope, String target, Map<String, JsonObject> resources) {
        requireReady(target, resources);
        return startOperation(scope, target, "delete", () -> resources.remove(target), () -> {});
    }

    private JsonObject startOperation(
            String scope, String target, String type, Runnable onSuccess, Runnable onFailure) {
        return compute.operations.start(baseUrl, scope, target, type, onSuccess, onFailure);
    }

    private static void requireAbsent(String target, Map<String, JsonObject> resources) {
        if (resources.containsKey(target)) {
            throw new FakeComputeException(
                    409, "alreadyExists", "The resource 'projects/acme/" + target + "' already exists");
        }
    }

    private JsonObject requireReady(String target, Map<String, JsonObject> resources) {
        JsonObject resource = resources.get(target);
        if (resource == null) {
            throw FakeComputeException.notFound("projects/acme/" + target);
        }
        if (compute.operations.isInProgress(target)) {
            throw new FakeComputeException(
                    400, "resourceNotReady", "The resource 'projects/acme/" + target + "' is not ready");
        }
        return resource;
    }
}
