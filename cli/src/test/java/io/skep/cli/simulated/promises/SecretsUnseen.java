package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Guarantee 7: no secret appears in the state, the journal or a message. The secrets checked here are join tokens,
 * unlock keys and private keys.
 */
public final class SecretsUnseen implements Promise {

    private static final List<String> SECRETS = List.of("secretof", "SWMKEY", "PRIVATE KEY");

    private int texts;
    private int words;

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) {
        List<String> written = trial.store().everything();
        List<String> said = trial.said();
        Optional<String> found = Stream.concat(
                        written.subList(texts, written.size()).stream(), said.subList(words, said.size()).stream())
                .filter(text -> SECRETS.stream().anyMatch(text::contains))
                .findFirst();
        texts = written.size();
        words = said.size();
        return found;
    }
}
