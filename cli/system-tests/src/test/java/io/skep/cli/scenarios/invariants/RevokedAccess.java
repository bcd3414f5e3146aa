package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulatedFleet;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Guarantee 29, for credentials: no engine accepts a client that has left the state, and no host accepts an earlier SSH key once an apply
 * has completed its rotation. Both are judged from the hosts.
 */
public final class RevokedAccess implements Invariant {
    private final Map<String, Address> clientByCertificate = new HashMap<>();

    /** The value of {@code rotate.key} at the first complete apply after which a host had each key. */
    private final Map<String, String> rotationByKey = new HashMap<>();

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        return removedClient(harness).or(() -> retiredKey(harness, result));
    }

    private Optional<String> removedClient(SimulationHarness harness) {
        SortedMap<Address, ResourceState> clients = harness.store()
                .load()
                .map(state -> Address.ofKind(state.resources(), "client"))
                .orElseGet(TreeMap::new);
        clients.forEach((address, client) -> Values.textOf(client.outputs(), "certificate")
                .ifPresent(certificate -> clientByCertificate.put(certificate, address)));
        return clientByCertificate.entrySet().stream()
                .filter(issued -> !clients.isEmpty() && !clients.containsKey(issued.getValue()))
                .flatMap(issued -> harness.machines().stream()
                        .map(machine -> machine.tag().name())
                        .filter(host -> accepts(harness.world(), host, issued.getKey()))
                        .map(host -> host + " accepts the removed " + issued.getValue()))
                .findFirst();
    }

    private Optional<String> retiredKey(SimulationHarness harness, TrialResult result) {
        if (!result.isComplete()
                || result.operation().isPartial()
                || !result.operation().verb().equals("apply")) {
            return Optional.empty();
        }
        String rotation = TopologyShape.parse(result.operation().argument()).setting("ssh");
        for (SimulatedMachine machine : harness.machines()) {
            for (String line : machine.authorizedKeys()) {
                String since = rotationByKey.computeIfAbsent(line.split(" ", -1)[1], _ -> rotation);
                if (!rotation.isEmpty() && !since.equals(rotation)) {
                    return Optional.of(machine.tag().name() + " accepts an SSH key from before rotation " + rotation);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether a host's engine trusts the CA that signed a client's certificate. */
    public static boolean accepts(SimulatedFleet fleet, String host, String certificate) {
        Certificate client = parse(certificate).getFirst();
        return fleet.file(host, "/etc/docker/ca.pem").stream()
                .flatMap(bundle -> parse(bundle).stream())
                .anyMatch(ca -> isSignedBy(client, ca));
    }

    /** Returns the hosts that accept an SSH key, given as a line of {@code authorized_keys}. */
    public static List<String> hostsAccepting(SimulatedFleet fleet, String publicKey) {
        return fleet.machines().all().stream()
                .filter(machine -> machine.authorizedKey().contains(publicKey.split(" ", -1)[1]))
                .map(machine -> machine.tag().name())
                .toList();
    }

    private static boolean isSignedBy(Certificate certificate, Certificate ca) {
        try {
            certificate.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherSigner) {
            return false;
        }
    }

    private static List<Certificate> parse(String pem) {
        try {
            return List.copyOf(CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII))));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }
}
