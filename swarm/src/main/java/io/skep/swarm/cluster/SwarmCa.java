package io.skep.swarm.cluster;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the swarm's certificate authority settings (a user-supplied root certificate and external CAs), and
 * waits for root rotations to finish.
 */
final class SwarmCa {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    private SwarmCa() {}

    /**
     * Writes the {@code ca} and {@code external_ca} blocks into the swarm's spec. Settings that the spec omits stay
     * unchanged.
     */
    static void write(ObjectNode document, Entries spec) {
        Entries own = Values.entriesOf(spec, "ca");
        if (!own.entries().isEmpty()) {
            new DocumentWriter(own, DocumentWriter.inner(document, "CAConfig"))
                    .text("certificate", "SigningCACert")
                    .text("key", "SigningCAKey");
        }
        List<Entries> others = entries(spec);
        if (!others.isEmpty()) {
            var list = DocumentWriter.inner(document, "CAConfig").putArray("ExternalCAs");
            others.forEach(each -> new DocumentWriter(each, list.addObject())
                    .text("protocol", "Protocol")
                    .text("url", "URL")
                    .map("options", "Options")
                    .text("ca_certificate", "CACert"));
        }
    }

    /**
     * Reads the CA settings that a manager reports. The API never returns the key, so the last applied key is used
     * instead.
     *
     * @param recorded the last applied spec
     * @param wanted the desired spec
     */
    static void read(JsonNode cluster, Entries recorded, Entries wanted, ObservedValues seeing) {
        List<Entries> others = new ArrayList<>();
        cluster.path("Spec")
                .path("CAConfig")
                .path("ExternalCAs")
                .forEach(each -> others.add(new ObservedValues()
                        .text("protocol", each.path("Protocol"))
                        .text("url", each.path("URL"))
                        .map("options", each.path("Options"))
                        .text("ca_certificate", each.path("CACert"))
                        .entries()));
        if (!others.isEmpty()) {
            seeing.blocks("external_ca", others);
        }
        if (Stream.of(wanted, recorded).allMatch(each -> each.get("ca") instanceof Value.Nothing)) {
            return;
        }
        String root = Cluster.rootCertificate(cluster);
        String shown = Stream.of(wanted, recorded)
                .flatMap(each -> Values.textOf(Values.entriesOf(each, "ca"), "certificate").stream())
                .filter(each -> same(each, root))
                .findFirst()
                .orElse(root);
        seeing.block(
                "ca",
                new ObservedValues()
                        .put("certificate", Values.text(shown))
                        .put("key", Values.entriesOf(recorded, "ca").get("key")));
    }

    /** Returns whether the nodes are switching from one root certificate to another. */
    static boolean changing(JsonNode cluster) {
        return cluster.path("RootRotationInProgress").asBoolean(false);
    }

    /** Waits until every node has the swarm's new root certificate, and returns the CA outputs to store. */
    static Entries settled(ApplyContext world) throws RemoteException, InterruptedException {
        List<String> down = new ArrayList<>();
        try {
            return world.poll(
                    LIMIT,
                    "the swarm's new root certificate did not reach every node",
                    () -> Managers.once(world, manager -> pollRotation(manager, down)));
        } catch (RemoteException late) {
            if (down.isEmpty()) {
                throw late;
            }
            throw new RemoteException(
                    late.getMessage() + ": " + String.join(", ", down) + " is down. Bring it back online or remove it," + " then run `skep apply` again. Until then, the swarm trusts both the old and the new certificate",
                    true,
                    late);
        }
    }

    private static Optional<Entries> pollRotation(EngineApi manager, List<String> down)
            throws RemoteException, InterruptedException {
        Membership membership = Membership.ofManager(manager);
        if (!changing(membership.cluster())) {
            return Optional.of(Cluster.authority(membership));
        }
        down.clear();
        for (ObjectNode node : manager.list(ApiPath.to("/nodes"))) {
            if (!node.path("Status").path("State").asString("").equals("ready")) {
                down.add(node.path("Description").path("Hostname").asString("?"));
            }
        }
        return Optional.empty();
    }


    /** Returns whether two PEM texts are equal, ignoring whitespace and line breaks. */
    private static boolean same(String one, String other) {
        return one.replaceAll("\\s", "").equals(other.replaceAll("\\s", ""));
    }

    private static List<Entries> entries(Entries spec) {
        return Values.itemsOf(spec, "external_ca").stream()
                .filter(Entries.class::isInstance)
                .map(Entries.class::cast)
                .toList();
    }
}
