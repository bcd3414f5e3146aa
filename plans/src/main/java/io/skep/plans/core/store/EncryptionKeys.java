package io.skep.plans.core.store;

import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.StateSettings.Encryption;
import io.skep.plans.core.encryption.KeyProgram;
import io.skep.plans.core.encryption.KeySource;
import io.skep.plans.core.encryption.Passphrase;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves the encryption keys of a state from the topology's {@code encryption} block and the environment. */
public final class EncryptionKeys {
    private static final int KEY_PROGRAM_TIMEOUT_SECONDS = 60;

    private final Path directory;
    private final Map<String, String> environment;

    /** Creates a resolver. Passphrase files and key programs are resolved against the topology's directory. */
    public EncryptionKeys(Path directory, Map<String, String> environment) {
        this.directory = directory;
        this.environment = Map.copyOf(environment);
    }

    /**
     * Returns the encryption to use. A key in the topology takes precedence over {@code SKEP_STATE_PASSPHRASE} and
     * {@code SKEP_STATE_PASSPHRASE_FILE}.
     */
    public StateEncryption resolve(Encryption encryption) {
        List<KeySource> current = encryption.key().map(this::keySources).orElseGet(this::fromEnvironment);
        Optional<KeySource> key = current.stream().findFirst();
        List<KeySource> fallbacks = Stream.concat(
                        current.stream().skip(1),
                        encryption.fallbacks().stream().flatMap(fallback -> keySources(fallback).stream()))
                .toList();
        if (key.isEmpty() && encryption.enforced()) {
            throw new UserError("The topology enforces state encryption, but no key is configured. Set"
                    + " SKEP_STATE_PASSPHRASE or SKEP_STATE_PASSPHRASE_FILE, or add a key to the encryption block.");
        }
        return new StateEncryption(key, fallbacks, key.isEmpty());
    }

    private List<KeySource> fromEnvironment() {
        return Optional.ofNullable(environment.get("SKEP_STATE_PASSPHRASE"))
                .filter(text -> !text.isEmpty())
                .map(text -> List.<KeySource>of(new Passphrase(text)))
                .or(() -> Optional.ofNullable(environment.get("SKEP_STATE_PASSPHRASE_FILE"))
                        .filter(file -> !file.isEmpty())
                        .map(this::fromFile))
                .orElse(List.of());
    }

    private List<KeySource> keySources(StateSettings.KeySource key) {
        return switch (key) {
            case StateSettings.KeySource.Passphrase passphrase -> List.of(new Passphrase(passphrase.text()));
            case StateSettings.KeySource.PassphraseFile(String file) -> fromFile(file);
            case StateSettings.KeySource.Program(List<String> command) ->
                List.of(new KeyProgram(command, directory, KEY_PROGRAM_TIMEOUT_SECONDS));
        };
    }

    /** Returns the keys of a passphrase file. A trailing line terminator is not part of the passphrase. */
    private List<KeySource> fromFile(String file) {
        try {
            byte[] bytes = UserFiles.readBytes(directory.resolve(file));
            return PassphraseMigration.keysOf(UserFiles.decode(bytes).replaceFirst("\\R\\z", ""), bytes);
        } catch (IOException e) {
            throw new UserError("Cannot read the state passphrase from " + directory.resolve(file) + ".", e);
        }
    }
}
