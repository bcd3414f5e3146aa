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
 * @param configuredFile the user's own private key file, if configured
 */
record Ec2KeyPair(LoginKey generatedKey, Optional<Path> configuredFile) {

    static Ec2KeyPair of(Site site) {
        AwsSettings settings = AwsSettings.of(site.settings());
        // Each region has its own key, because the key is deleted with the last host in the region.
        return new Ec2KeyPair(
                new LoginKey(site, "aws-" + settings.region()), settings.key().map(site::path));
    }

    Path file() {
        return configuredFile.orElseGet(() -> generatedKey.file().toAbsolutePath());
    }

    boolean exists() {
        return configuredFile.isPresent() || generatedKey.exists();
    }

    /** Returns the public key in OpenSSH format. Generates the key first if necessary. */
    String ensurePublicKey() {
        if (configuredFile.isEmpty()) {
            return generatedKey.ensure();
        }
        Path publicKeyFile =
                configuredFile.get().resolveSibling(configuredFile.get().getFileName() + ".pub");
        try {
            return Files.readString(publicKeyFile).strip();
        } catch (IOException e) {
            throw new UserError("Cannot read the public key for " + configuredFile.get() + ". Run `ssh-keygen -y -f "
                    + configuredFile.get() + " > " + publicKeyFile + "` to create it.");
        }
    }
}
