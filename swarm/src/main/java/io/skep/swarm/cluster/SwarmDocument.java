package io.skep.swarm.cluster;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeAddresses;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts between the swarm resource's spec and the Engine API's JSON documents. Has no side effects. */
final class SwarmDocument {

    private static final String GONE = "gone";
    private static final Set<String> BLOCKS = Set.of("external_ca", "ca");

    private SwarmDocument() {}

    /**
     * Returns the labels, settings and blocks that the differences remove. Each removed setting is mapped to its
     * default value.
     */
    static Entries dropped(List<Difference> differences) {
        Entries dropped = OwnerLabels.dropped(differences);
        TreeSet<String> gone = new TreeSet<>();
        for (Difference each : differences) {
            if (each.after() instanceof Value.Nothing) {
                String name = each.path().split("[.\\[]", 2)[0];
                Optional<Value> usual = SwarmSetting.usual(name);
                if (usual.isPresent()) {
                    dropped = dropped.with(name, usual.get());
                } else if (BLOCKS.contains(name)) {
                    gone.add(name);
                }
            }
        }
        return gone.isEmpty() ? dropped : dropped.with(GONE, Values.texts(List.copyOf(gone)));
    }

    /** Returns the body of {@code POST /swarm/init}. */
    static ObjectNode init(Entries spec, NodeAddresses addresses, Ownership ownership) {
        ObjectNode document = addresses.document();
        new DocumentWriter(spec, document)
                .texts("default_addr_pool", "DefaultAddrPool")
                .number("subnet_size", "SubnetSize")
                .number("data_path_port", "DataPathPort");
        document.set("Spec", patch(EngineJson.object(), spec, Entries.NONE, ownership));
        return document;
    }

    /** Writes the fields that skep manages into the swarm's spec and leaves the others unchanged. */
    static ObjectNode patch(ObjectNode current, Entries spec, Entries dropped, Ownership ownership) {
        boolean beginning = current.isEmpty();
        ObjectNode labels = DocumentWriter.inner(current, "Labels");
        Rotation due = Rotation.due(spec, labels);
        OwnerLabels.write(labels, ownership, Cluster.ADDRESS, spec);
        OwnerLabels.drop(labels, dropped);
        Rotation.write(labels, spec);
        SwarmSetting.write(current, dropped.overlaidWith(spec));
        Set<String> gone = new TreeSet<>(Values.textsOf(dropped, GONE));
        gone.removeIf(block -> !(spec.get(block) instanceof Value.Nothing));
        if (gone.contains("external_ca")) {
            DocumentWriter.inner(current, "CAConfig").remove("ExternalCAs");
        }
        SwarmCa.write(current, spec);
        if (gone.contains("ca") || (due.authority() && !beginning)) {
            Rotation.renew(current);
        }
        return current;
    }

    /** Returns the swarm settings that a manager reports, under their names in the spec. */
    static Entries seen(JsonNode cluster, RefreshTarget target) {
        JsonNode spec = cluster.path("Spec");
        Entries like = target.spec();
        Entries asked = target.wanted().orElse(like);
        ObservedValues seeing = new ObservedValues();
        SwarmSetting.read(spec, like, seeing);
        SwarmCa.read(cluster, like, target.wanted().orElse(Entries.NONE), seeing);
        return seeing.block("rotate", Rotation.seen(cluster))
                // The swarm does not store these: the upgrade policy only affects plans, and logging is set on each
                // service.
                .put(UpgradePolicy.BLOCK, asked.get(UpgradePolicy.BLOCK))
                .put(DefaultLogging.BLOCK, asked.get(DefaultLogging.BLOCK))
                .put(Rotation.AFTER_JOIN, like.get(Rotation.AFTER_JOIN))
                .texts("default_addr_pool", cluster.path("DefaultAddrPool"))
                .number("subnet_size", cluster.path("SubnetSize"))
                .number("data_path_port", cluster.path("DataPathPort"))
                .put("labels", OwnerLabels.seen(spec.path("Labels")))
                .entries();
    }
}
