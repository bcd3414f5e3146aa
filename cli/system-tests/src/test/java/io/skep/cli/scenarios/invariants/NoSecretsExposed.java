package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.SecretSpelling;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulationHarness;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Guarantee 7: no secret appears in the state, the journal or a message, in clear or in Base64. The secrets checked here are join
 * tokens, unlock keys, private keys, and the password in a shape's secret, in its mounted file and in its stack's variables.
 */
public final class NoSecretsExposed implements Invariant {

    private static final List<String> SECRET_MARKERS =
            SecretSpelling.inClearAndBase64(List.of("secretof", "SWMKEY", "PRIVATE KEY", TopologyShape.SECRET_PREFIX));

    private int checkedDocuments;
    private int checkedMessages;

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        List<String> documents = harness.store().writtenTexts();
        List<String> messages = harness.messages();
        Optional<String> leak = Stream.concat(
                        documents.subList(checkedDocuments, documents.size()).stream(),
                        messages.subList(checkedMessages, messages.size()).stream())
                .filter(text -> SECRET_MARKERS.stream().anyMatch(text::contains))
                .findFirst();
        checkedDocuments = documents.size();
        checkedMessages = messages.size();
        return leak;
    }
}
