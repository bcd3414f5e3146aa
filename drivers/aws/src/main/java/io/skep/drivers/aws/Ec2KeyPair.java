package io.skep.drivers.aws;

import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The key with which skep logs in: the user's own, or one that skep keeps for the hosts of a topology in a region.
 *
 * @param written the user's own private key file
 */
record Ec2KeyPair(LoginKey made, Optional<Path> written) {

    static Ec2KeyPair of(Site site) {
        AwsSettings settings = new AwsSettings(site.settings());
        // Each region has a key of its own, because the last host of a region takes it along.
        return new Ec2KeyPair(
                new LoginKey(site, "aws-" + settings.region()),
                settings.text("key").map(site::path));
    }

    Path file() {
        return written.orElseGet(() -> made.file().toAbsolutePath());
    }

    boolean exists() {
        return written.isPresent() || made.exists();
    }

    /** The public line, of a key made now where there is none. */
    String publicLine() {
        if (written.isEmpty()) {
            return made.ensure();
        }
        Path file = written.get().resolveSibling(written.get().getFileName() + ".pub");
        try {
            return Files.readString(file).strip();
        } catch (IOException missing) {
            throw new UserError("The public half of the key " + written.get()
                    + " cannot be read; type: ssh-keygen -y -f " + written.get() + " > " + file);
        }
    }
}
