package io.skep.swarm.engineapi.document;

import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The services of a stack as they ran before its latest release, which the swarm keeps in a config for a rollback. The config
 * holds each service's spec, and so names its secrets and configs, but has none of their content. It is not in the state,
 * because a spec's variables may be sensitive.
 *
 * @param json the config, as a manager reports it
 */
public record KeptRelease(JsonNode json) {
    /** Marks such a config. The value says whose release it is, such as {@code stack shop} or {@code service web}. */
    public static final String LABEL = OwnerLabels.PREFIX + "release";

    private static final int FORMAT = 1;

    /** Returns the releases that the swarm keeps for a state, the oldest first. */
    public static List<KeptRelease> list(EngineReader manager, Ownership ownership)
            throws RemoteException, InterruptedException {
        return manager.list(ApiPath.to("/configs").withFilters(Map.of("label", List.of(LABEL)))).stream()
                .map(KeptRelease::new)
                .filter(release ->
                        OwnerLabels.unmanagedReason(release.labels(), ownership).isEmpty())
                .sorted(Comparator.comparingLong(
                        release -> release.json.at("/Version/Index").asLong(0)))
                .toList();
    }

    /** Returns the services of all kept releases. */
    public static List<SwarmService> allServices(EngineReader manager, Ownership ownership)
            throws RemoteException, InterruptedException {
        List<SwarmService> services = new ArrayList<>();
        for (KeptRelease release : list(manager, ownership)) {
            services.addAll(release.services());
        }
        return services;
    }

    /** Returns the request that creates a config with these services. */
    public static ObjectNode toRequest(String name, String subject, List<SwarmService> services, Ownership ownership) {
        ObjectNode content = EngineJson.object().put("format", FORMAT);
        ArrayNode specs = content.putArray("services");
        services.forEach(service -> specs.addObject().set("Spec", service.spec()));
        ObjectNode request = EngineJson.object().put("Name", name);
        request.putObject("Labels")
                .put(Ownership.TOPOLOGY_LABEL, ownership.topology())
                .put(Ownership.LINEAGE_LABEL, ownership.lineage())
                .put(LABEL, subject);
        return request.put(
                "Data",
                Base64.getEncoder().encodeToString(EngineJson.write(content).getBytes(StandardCharsets.UTF_8)));
    }

    public String id() {
        return json.path("ID").asString("");
    }

    public String name() {
        return json.at("/Spec/Name").asString("");
    }

    /** Returns whose release this is. */
    public String subject() {
        return labels().path(LABEL).asString("");
    }

    /** Returns the services as they were. Each has only its spec. */
    public List<SwarmService> services() throws RemoteException {
        byte[] data = Base64.getDecoder().decode(json.at("/Spec/Data").asString(""));
        JsonNode content = EngineJson.parse(new String(data, StandardCharsets.UTF_8));
        if (content.path("format").asInt(0) != FORMAT) {
            throw new RemoteException(
                            "The config " + name() + " was written by a newer version of skep", /* retryable= */ false)
                    .advising(NextStep.manual(
                            "Upgrade skep, or give up that rollback with `docker config rm " + name() + "`."));
        }
        return content.path("services").valueStream().map(SwarmService::new).toList();
    }

    private JsonNode labels() {
        return json.at("/Spec/Labels");
    }
}
