package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import io.skep.plans.local.HomeDirectory;
import java.nio.file.Path;
import java.util.Map;

/**
 * The local user whose OpenSSH configuration is read.
 *
 * @param home the home directory, substituted for {@code ~} and {@code %d}
 * @param name the local login name, substituted for {@code %u}
 * @param environment the variables substituted for <code>${NAME}</code>
 */
public record LocalUser(Path home, String name, Map<String, String> environment) {

    /** Returns the user that this process runs as. */
    public static LocalUser current(Map<String, String> environment) {
        return new LocalUser(HomeDirectory.of(environment), System.getProperty("user.name"), environment);
    }

    /**
     * Expands a leading {@code ~} to the home directory.
     *
     * @throws UserError if the text refers to another user's home directory
     */
    String expandTilde(String text, String location) {
        if (text.equals("~") || text.startsWith("~/")) {
            return home + text.substring(1);
        } else if (text.startsWith("~")) {
            throw new UserError(location + ": skep cannot expand another user's home directory in " + text
                    + ". Use an absolute path");
        }
        return text;
    }
}
