package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import io.skep.plans.local.HomeDirectory;
import java.nio.file.Path;
import java.util.Map;

/**
 * Whose configuration is read.
 *
 * @param home the home folder, {@code ~} and {@code %d}
 * @param name the login name on this machine, {@code %u}
 * @param environment for <code>${NAME}</code>
 */
public record LocalUser(Path home, String name, Map<String, String> environment) {

    /** The one this process runs as. */
    public static LocalUser ours(Map<String, String> environment) {
        return new LocalUser(HomeDirectory.of(environment), System.getProperty("user.name"), environment);
    }

    /** The text with a leading {@code ~/} replaced; the home of somebody else is a {@link UserError}. */
    String withoutTilde(String text, String place) {
        if (text.equals("~") || text.startsWith("~/")) {
            return home + text.substring(1);
        } else if (text.startsWith("~")) {
            throw new UserError(
                    place + ": the home folder of another user, " + text + ", is not looked up; write it out");
        }
        return text;
    }
}
