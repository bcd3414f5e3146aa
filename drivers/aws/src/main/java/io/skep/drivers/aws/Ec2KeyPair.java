package io.skep.drivers.aws;

import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The SSH key that skep logs in with: the user's own, or one that skep generates for a topology's hosts in one region.
 *
 * @param written the user's own private key file, if configured
 */
record Ec2KeyPair(LoginKey made, Optional<Path> written) {

    static Ec2KeyPair of(Site site) {
        AwsSettings settings = new AwsSettings(site.settings());
        // Each region has its own key, because the key is deleted with the last host in the region.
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

    /** Returns the public key in OpenSSH format. Generates the key first if necessary. */
    String publicLine() {
        if (written.isEmpty()) {
            return made.ensure();
        }
        Path file = written.get().resolveSibling(written.get().getFileName() + ".pub");
        try {
            return Files.readString(file).strip();
        } catch (IOException missing) {
            throw new UserError("Cannot read the public key for " + written.get() + ". Run `ssh-keygen -y -f " + written.get() + " > " + file + "` to create it.");
        }
    }
}
