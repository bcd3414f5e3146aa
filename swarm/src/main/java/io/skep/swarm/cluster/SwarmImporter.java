package io.skep.swarm.cluster;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.AdoptedResource;
import io.skep.swarm.document.NonDefaultValues;
import io.skep.swarm.document.UnsupportedFields;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Membership;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Converts the settings of a running swarm into the {@code swarm} block of a topology. Has no side effects. */
public final class SwarmImporter {

    private SwarmImporter() {}

    /** Returns the swarm resource for the settings that a manager reports. */
    public static AdoptedResource of(Membership manager) {
        RefreshTarget emptyTarget =
                new RefreshTarget(Cluster.ADDRESS, Optional.empty(), Optional.empty(), Entries.NONE);
        Entries observed =
                SwarmDocument.observedValues(manager.cluster(), emptyTarget).with("rotate", Value.NOTHING);
        Entries body = new NonDefaultValues(defaults()).filter(SwarmSpec.SCHEMA, observed);
        List<String> unsupported = UnsupportedFields.describeLostFields(
                manager.cluster().spec(),
                SwarmDocument.patch(EngineJson.object(), observed, Entries.NONE, new Ownership("", "")),
                Set.of("/Name"));
        return new AdoptedResource(Cluster.ADDRESS, SwarmSpec.SCHEMA, body, manager.clusterId(), unsupported);
    }

    private static Map<String, Value> defaults() {
        TreeMap<String, Value> defaults = new TreeMap<>();
        SwarmSetting.ALL.forEach(setting -> defaults.put(setting.name(), setting.defaultValue()));
        defaults.put("default_addr_pool", Values.texts(List.of("10.0.0.0/8")));
        defaults.put("subnet_size", Values.number(24));
        defaults.put("data_path_port", Values.number(4789));
        return defaults;
    }
}
