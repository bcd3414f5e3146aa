package io.skep.swarm.cluster;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.SwarmView;
import io.skep.swarm.engineapi.document.DocumentWriter;
import io.skep.swarm.engineapi.document.ObservedValues;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.settings.SwarmSpec;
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

    private static final Duration ROTATION_TIMEOUT = Duration.ofMinutes(5);

    private SwarmCa() {}

    /**
     * Writes the {@code ca} and {@code external_ca} blocks of {@code spec} into the Engine API's swarm spec in {@code
     * document}. Settings that {@code spec} omits stay unchanged.
     */
    static void write(ObjectNode document, SwarmSpec spec) {
        if (spec.ca().isSet()) {
            ObjectNode config = document.withObjectProperty("CAConfig");
            spec.ca().certificate().known().ifPresent(pem -> config.put("SigningCACert", pem));
            spec.ca().key().known().ifPresent(pem -> config.put("SigningCAKey", pem));
        }
        List<Entries> externalCas = spec.rawExternalCa();
        if (!externalCas.isEmpty()) {
            JsonNode old = document.at("/CAConfig/ExternalCAs");
            var list = document.withObjectProperty("CAConfig").putArray("ExternalCAs");
            for (Entries externalCa : externalCas) {
                ObjectNode element = DocumentWriter.copyOfElement(
                        old, each -> Values.text(each.path("URL").asString("")).equals(externalCa.get("url")));
                list.add(element.remove(List.of("Protocol", "URL", "Options", "CACert")));
                new DocumentWriter(externalCa, element)
                        .text("protocol", "Protocol")
                        .text("url", "URL")
                        .map("options", "Options")
                        .text("ca_certificate", "CACert");
            }
        }
    }

    /**
     * Reads the CA settings that a manager reports into {@code values}. The API never returns the
     * root certificate's key, so the last applied key is reported instead.
     *
     * @param prior the last applied {@code ca} block
     * @param desired the {@code ca} block of the topology
     */
    static void read(SwarmView cluster, SwarmSpec.Ca prior, SwarmSpec.Ca desired, ObservedValues values) {
        List<Entries> externalCas = new ArrayList<>();
        cluster.spec()
                .at("/CAConfig/ExternalCAs")
                .forEach(externalCa -> externalCas.add(new ObservedValues()
                        .text("protocol", externalCa.path("Protocol"))
                        .text("url", externalCa.path("URL"))
                        .map("options", externalCa.path("Options"))
                        .text("ca_certificate", externalCa.path("CACert"))
                        .entries()));
        if (!externalCas.isEmpty()) {
            values.blocks("external_ca", externalCas);
        }
        if (!desired.isSet() && !prior.isSet()) {
            return;
        }
        String root = cluster.trustRoot();
        // Prefer the user's text of the same certificate, so that other line breaks do not show as
        // a change.
        String certificate = Stream.of(desired, prior)
                .flatMap(ca -> ca.certificate().known().stream())
                .filter(pem -> isSamePem(pem, root))
                .findFirst()
                .orElse(root);
        values.block(
                "ca",
                new ObservedValues()
                        .put("certificate", Values.text(certificate))
                        .put("key", prior.rawKey()));
    }

    /** Waits until every node has the swarm's new root certificate, and returns the CA outputs to store. */
    static Entries awaitRotation(ApplyContext context) throws RemoteException, InterruptedException {
        List<String> downNodes = new ArrayList<>();
        List<String> lateNodes = new ArrayList<>();
        try {
            return context.poll(
                            ROTATION_TIMEOUT,
                            "the swarm's new root certificate did not reach every node",
                            () -> Managers.executeOnce(
                                    context, manager -> pollRotation(context, manager, downNodes, lateNodes)),
                            Optional::isPresent,
                            _ -> !downNodes.isEmpty()
                                    ? String.join(", ", downNodes) + (downNodes.size() == 1 ? " is down" : " are down")
                                    : lateNodes.isEmpty()
                                            ? "the swarm is still rotating it"
                                            : "it is still missing on " + String.join(", ", lateNodes))
                    .orElseThrow();
        } catch (RemoteException timeout) {
            if (downNodes.isEmpty() && lateNodes.isEmpty()) {
                throw timeout;
            } else if (downNodes.isEmpty()) {
                throw new RemoteException(FailureMessage.of(timeout), /* retryable= */ false, timeout)
                        .advising(NextStep.manual(
                                "Free space on those hosts if their disks are full, or see their engines' logs."));
            }
            throw new RemoteException(
                    FailureMessage.of(timeout)
                            + (downNodes.size() == 1
                                    ? ". Bring it back online or remove it."
                                    : ". Bring them back online or remove them.")
                            + " Until then, the swarm trusts both the old and the new certificate",
                    /* retryable= */ false, // Another attempt would only wait as long again.
                    timeout);
        }
    }

    /**
     * Returns the CA outputs if the rotation has finished, and otherwise empty. Refills both lists
     * for error messages.
     *
     * @param downNodes receives the nodes that are down during the rotation
     * @param lateNodes receives the ready nodes that do not trust the new root yet, or have no
     *     certificate from it
     */
    private static Optional<Entries> pollRotation(
            ReadContext context, EngineApi manager, List<String> downNodes, List<String> lateNodes)
            throws RemoteException, InterruptedException {
        Membership membership = Membership.ofManager(manager);
        boolean rotating = membership.cluster().isRotatingRoot();
        String root = membership.cluster().trustRoot();
        boolean trusted = true;
        downNodes.clear();
        lateNodes.clear();
        for (NodeView node : manager.nodes()) {
            if (node.isReady()) {
                boolean trustsRoot = isSamePem(root, node.trustRoot().orElse(root));
                trusted &= trustsRoot;
                if (!trustsRoot || !node.issuerKey().equals(membership.cluster().issuerKey())) {
                    lateNodes.add(NodeOutputs.nameOf(context, node));
                }
            } else if (rotating) {
                downNodes.add(NodeOutputs.nameOf(context, node));
            }
        }
        // The end of the rotation is not enough: also wait until every ready node trusts the new
        // root. The swarm ends a rotation when every node has a certificate from the new root, and
        // only then tells the nodes to trust that root. A node that restarts in between, or sees
        // another rotation, may never trust the other nodes again.
        return rotating || !trusted ? Optional.empty() : Optional.of(Cluster.caOutputs(membership));
    }

    /** Returns whether two PEM texts are equal, ignoring whitespace and line breaks. */
    private static boolean isSamePem(String first, String second) {
        return first.replaceAll("\\s", "").equals(second.replaceAll("\\s", ""));
    }
}
