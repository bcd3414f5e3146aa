package io.skep.drivers;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.GeneratedKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The SSH key pair with which skep logs in to every host that one driver creates for a topology. It is generated on
 * first use. Thread-safe.
 */
public final class LoginKey {

    /** Shared by all drivers, because their key pairs are in the same directory. */
    private static final Object LOCK = new Object();

    private final Path dataDirectory;
    private final Path directory;
    private final String driverName;

    /** Refers to the given driver's key pair for the site's topology. */
    public LoginKey(Site site, String driverName) {
        this.dataDirectory = site.dataDirectory();
        this.directory = dataDirectory.resolve(GeneratedKeys.SSH);
        this.driverName = driverName;
    }

    /** Returns the path of the private key file. */
    public Path file() {
        return directory.resolve(driverName + "_ed25519");
    }

    /** Returns whether the key pair exists. */
    public boolean exists() {
        return Files.exists(file());
    }

    /**
     * Returns the public key, and generates the pair if there is none. If the state is encrypted, also uploads the pair
     * to the backend before returning.
     */
    public String ensure() {
        try {
            String line;
            synchronized (LOCK) {
                if (!exists()) {
                    generate();
                }
                line = publicLine();
            }
            GeneratedKeys.upload(dataDirectory);
            return line;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot store the SSH key pair of the " + driverName + " driver in " + directory, e);
        }
    }

    /**
     * Returns the public key. The private key is authoritative, because the .pub file may be missing or left over from
     * another key.
     */
    private String publicLine() throws IOException {
        Optional<String> derived = SshKey.publicKeyOf(file());
        String stored =
                Files.exists(publicFile()) ? Files.readString(publicFile()).strip() : "";
        if (!stored.isEmpty() && derived.map(stored::startsWith).orElse(true)) {
            return stored;
        }
        return derived.map(key -> key + " skep-" + driverName)
                .orElseThrow(() -> new UserError(file() + " is not an OpenSSH private key, and " + publicFile()
                        + " is missing. Copy both files from a machine that has them."));
    }

    private void generate() throws IOException {
        Files.createDirectories(directory);
        SshKey key = SshKey.generate("skep-" + driverName);
        // Write the private key last, so that its presence means that the pair is complete.
        AtomicFile.write(publicFile(), (key.publicLine() + "\n").getBytes(StandardCharsets.US_ASCII));
        AtomicFile.write(file(), key.privateFile());
    }

    /** Replaces the key pair. The old private key stays in a file of its own, for the hosts that do not have the new one yet. */
    public void rotate() {
        try {
            if (!retiredLines().contains(SshKey.publicKeyOf(file()).orElse(""))) {
                AtomicFile.write(GeneratedKeys.nextRetiredSshKey(file()), Files.readAllBytes(file()));
            }
            // The backend must never have the new key without the old one.
            GeneratedKeys.upload(dataDirectory);
            synchronized (LOCK) {
                generate();
            }
            GeneratedKeys.upload(dataDirectory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot replace the SSH key " + file(), e);
        }
    }

    /** Returns the public keys, as {@code TYPE BASE64}, that {@link #rotate} has replaced. */
    public List<String> retiredLines() {
        List<String> lines = new ArrayList<>();
        for (Path retired : GeneratedKeys.retiredSshKeys(file())) {
            try {
                SshKey.publicKeyOf(retired).ifPresent(lines::add);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the SSH key " + retired, e);
            }
        }
        return lines;
    }

    /** Returns whether skep can log in to a machine that was created with this public key, which may have been rotated since. */
    public boolean isOrWas(String publicLine) {
        return exists()
                && (ensure().equals(publicLine) || retiredLines().stream().anyMatch(publicLine::startsWith));
    }

    /** Deletes the key pair and its retired keys, and their directory if that is then empty. */
    public void remove() {
        try {
            synchronized (LOCK) {
                for (Path retired : GeneratedKeys.retiredSshKeys(file())) {
                    Files.deleteIfExists(retired);
                }
                Files.deleteIfExists(file());
                Files.deleteIfExists(publicFile());
                if (Files.isDirectory(directory) && isDirectoryEmpty()) {
                    Files.delete(directory);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot delete the SSH key pair of the " + driverName + " driver from " + directory, e);
        }
    }

    private boolean isDirectoryEmpty() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isEmpty();
        }
    }

    private Path publicFile() {
        return directory.resolve(driverName + "_ed25519.pub");
    }
}
