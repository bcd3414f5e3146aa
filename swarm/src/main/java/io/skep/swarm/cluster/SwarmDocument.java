package io.skep.swarm.cluster;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.SwarmView;
import io.skep.swarm.engineapi.document.AdoptedResource;
import io.skep.swarm.engineapi.document.NonDefaultValues;
import io.skep.swarm.engineapi.document.ObservedValues;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.UnsupportedFields;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import io.skep.swarm.manager.settings.Rotation;
import io.skep.swarm.manager.settings.SwarmSetting;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.manager.settings.UpgradePolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/** Converts between the swarm resource's spec and the Engine API's JSON documents. Has no side effects. */
public final class SwarmDocument {

    private static final String REMOVED_BLOCKS_KEY = "gone";
    private static final Set<String> CA_BLOCKS = Set.of("external_ca", "ca");

    private SwarmDocument() {}

    /**
     * Returns the labels, settings and blocks that the differences remove. Each removed setting is mapped to its
     * default value.
     */
    static Entries removals(List<Difference> differences) {
        Entries removals = OwnerLabels.removedLabels(differences);
        TreeSet<String> removedBlocks = new TreeSet<>();
        for (Difference difference : differences) {
            if (difference.after() instanceof Value.Nothing) {
                String name = difference.path().split("[.\\[]", 2)[0];
                Optional<Value> defaultValue = SwarmSetting.defaultValue(name);
                if (defaultValue.isPresent()) {
                    removals = removals.with(name, defaultValue.get());
                } else if (CA_BLOCKS.contains(name)) {
                    removedBlocks.add(name);
                }
            }
        }
        return removedBlocks.isEmpty()
                ? removals
                : removals.with(REMOVED_BLOCKS_KEY, Values.texts(List.copyOf(removedBlocks)));
    }

    /** Returns the body of {@code POST /swarm/init}. */
    static ObjectNode initRequest(Entries spec, NodeAddresses addresses, Ownership ownership) {
        ObjectNode document = addresses.toInitRequest(spec);
        document.set("Spec", patch(EngineJson.object(), spec, Entries.NONE, ownership));
        return document;
    }

    /**
     * Writes the fields that skep manages into {@code current}, which is the Engine API's swarm spec, and leaves its
     * other fields unchanged.
     */
    static ObjectNode patch(ObjectNode current, Entries spec, Entries removals, Ownership ownership) {
        boolean initializing = current.isEmpty();
        ObjectNode labels = current.withObjectProperty("Labels");
        SwarmSpec settings = SwarmSpec.of(spec);
        Rotation due = Rotation.due(settings, labels);
        OwnerLabels.remove(labels, removals);
        OwnerLabels.write(labels, ownership, Cluster.ADDRESS, spec);
        Rotation.writeLabels(labels, settings);
        SwarmSetting.write(current, removals.overlaidWith(spec));
        Set<String> removedBlocks = new TreeSet<>(Values.textsOf(removals, REMOVED_BLOCKS_KEY));
        removedBlocks.removeIf(block -> !(spec.get(block) instanceof Value.Nothing));
        if (removedBlocks.contains("external_ca")) {
            current.withObjectProperty("CAConfig").remove("ExternalCAs");
        }
        SwarmCa.write(current, settings);
        if (removedBlocks.contains("ca") || (due.rootCa() && !initializing)) {
            Rotation.forceCaRotation(current);
        }
        return current;
    }

    /** Returns the swarm settings that a manager reports, under their attribute names in the topology. */
    static Entries observedValues(SwarmView cluster, RefreshTarget target) {
        Entries reference = target.spec();
        Entries requested = target.desired().orElse(reference);
        ObservedValues values = new ObservedValues();
        SwarmSetting.read(cluster.spec(), reference, values);
        SwarmCa.read(
                cluster,
                SwarmSpec.of(reference).ca(),
                SwarmSpec.of(target.desired().orElse(Entries.NONE)).ca(),
                values);
        return values.block("rotate", Rotation.observedValues(cluster))
                // The swarm does not store these: the upgrade policy only affects plans, the tunnels are on the hosts,
                // and
                // logging is set on each service.
                .put(UpgradePolicy.BLOCK, requested.get(UpgradePolicy.BLOCK))
                .put(SwarmSpec.ENCRYPT_DATA_PATH, requested.get(SwarmSpec.ENCRYPT_DATA_PATH))
                .put(SwarmSpec.LOG_BLOCK, requested.get(SwarmSpec.LOG_BLOCK))
                .put(Rotation.AFTER_JOIN, reference.get(Rotation.AFTER_JOIN))
                .texts("default_addr_pool", cluster.json().path("DefaultAddrPool"))
                .number("subnet_size", cluster.json().path("SubnetSize"))
                .number("data_path_port", cluster.json().path("DataPathPort"))
                .put("labels", OwnerLabels.userLabels(cluster.labels()))
                // These are settings of the hosts' firewalls.
                .put(SwarmSpec.RESTRICT_PORTS, requested.get(SwarmSpec.RESTRICT_PORTS))
                .put(SwarmSpec.ADMIT, requested.get(SwarmSpec.ADMIT))
                .entries();
    }

    /** Returns the {@code swarm} block for the settings that a manager reports. */
    public static AdoptedResource toResource(Membership manager) {
        RefreshTarget emptyTarget =
                new RefreshTarget(Cluster.ADDRESS, Optional.empty(), Optional.empty(), Entries.NONE);
        Entries observed = observedValues(manager.cluster(), emptyTarget).with("rotate", Value.NOTHING);
        Entries body = new NonDefaultValues(defaults()).filter(SwarmSpec.SCHEMA, observed);
        List<String> unsupported = UnsupportedFields.describeLostFields(
                manager.cluster().spec(),
                patch(EngineJson.object(), observed, Entries.NONE, new Ownership("", "")),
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
