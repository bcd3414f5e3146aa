package io.skep.drivers.host;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.KnownHostsFile;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps a copy of each replaced or accepted SSH host key, as a public key file in the data directory. A cloud knows
 * only a host's first key. Without these files, skep could not verify a host after the state was lost or rolled back.
 *
 * @param directory the topology's directory
 */
record LocalHostKeys(Path directory, Path dataDirectory) {

    /** Records the public key that the host with these outputs presents from now on. */
    void save(String name, Entries outputs, String publicKey) {
        Path file = file(name);
        try {
            Files.createDirectories(file.getParent());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + file.getParent(), e);
        }
        AtomicFile.write(file, (prefix(outputs) + publicKey + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Records the key that was accepted from a machine. The record outlives the host, so that no second key is accepted from a
     * machine whose host is removed and declared again.
     */
    void saveAccepted(Entries outputs, String publicKey) {
        save(acceptedName(outputs), outputs, publicKey);
    }

    Optional<String> accepted(Entries outputs) {
        try {
            return savedKey(acceptedName(outputs), outputs);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file(acceptedName(outputs)), e);
        }
    }

    private static String acceptedName(Entries outputs) {
        return "accepted-" + HostOutputs.of(outputs).id().orElseThrow();
    }

    void delete(String name) {
        try {
            Files.deleteIfExists(file(name));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + file(name), e);
        }
    }

    /**
     * Returns a host's outputs with the best key that is known for it.
     *
     * @param inState whether the key in the outputs comes from the state, and not only from the driver
     */
    Entries trust(String name, Entries outputs, boolean inState) {
        if (HostKeyStage.of(outputs) == HostKeyStage.REPLACED) {
            return outputs;
        }
        try {
            Optional<String> saved = savedKey(name, outputs);
            if (saved.isPresent()) {
                return HostKeyStage.replaced(outputs, saved.get());
            }
            // No key is saved here. If this data directory has generated SSH keys, the hosts were created from it, so a
            // replaced host key would have been saved. Any other directory, such as that of a fresh clone, proves
            // nothing.
            boolean mayBeReplaced = !inState && !Files.isDirectory(dataDirectory.resolve(GeneratedKeys.SSH));
            if (HostKeyStage.of(outputs) == HostKeyStage.FIRST && (mayBeReplaced || isVerifiedByUser(outputs))) {
                return HostKeyStage.unverified(
                        outputs,
                        new LocalPaths(directory)
                                .toPortable(verifiedKeys().toAbsolutePath().toString()));
            }
            return outputs;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the SSH host key of " + name + " in " + dataDirectory, e);
        }
    }

    private Optional<String> savedKey(String name, Entries outputs) throws IOException {
        String text = Files.exists(file(name)) ? Files.readString(file(name)) : "";
        return text.startsWith(prefix(outputs))
                ? Optional.of(text.substring(prefix(outputs).length()).strip())
                : Optional.empty();
    }

    private boolean isVerifiedByUser(Entries outputs) throws IOException {
        KnownHostsFile file = KnownHostsFile.read(verifiedKeys());
        return Endpoint.fromOutputs(outputs)
                .filter(ssh -> !file.linesFor(ssh.address(), ssh.port()).isEmpty())
                .isPresent();
    }

    /**
     * Returns a key file's first line: the driver's ID of the machine. It keeps skep from trusting the key of an
     * earlier machine with the same name.
     */
    private static String prefix(Entries outputs) {
        return HostOutputs.of(outputs).id().orElseThrow() + "\n";
    }

    private Path file(String name) {
        return dataDirectory.resolve("host_keys").resolve(URLEncoder.encode(name, StandardCharsets.UTF_8) + ".pub");
    }

    private Path verifiedKeys() {
        return dataDirectory.resolve("recovered_known_hosts");
    }
}
