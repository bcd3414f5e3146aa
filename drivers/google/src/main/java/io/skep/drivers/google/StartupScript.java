package io.skep.drivers.google;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.drivers.SshKey;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Scripts;
import java.util.Base64;

/**
 * The script that an instance runs on first boot. It installs the host key that skep generated, mounts the data disk
 * for Docker's data, runs the user's script, and reports that it has finished. Google's guest agent runs it on both Debian and Ubuntu, whereas
 * only some images have cloud-init.
 */
final class StartupScript {

    /** The metadata key from which Google's guest agent reads the script. */
    static final String METADATA_KEY = "startup-script";

    /** The guest attribute that the script sets when it has finished. Its value is the public host key. */
    static final String COMPLETION_ATTRIBUTE = "host-key";

    /** The guest attribute that holds the exit code of {@code user_data}. */
    static final String USER_DATA_ATTRIBUTE = "user-data-exit-code";

    private StartupScript() {}

    /** Returns the text of the script, which contains the private host key. The user data is encoded, so that no shell or locale alters it. */
    static String render(String user, SshKey hostKey, String userData) {
        return "#!/bin/sh\nuser=" + Command.singleQuote(user)
                + "\nhost_key=" + Command.singleQuote(new String(hostKey.privateFile(), US_ASCII).strip())
                + "\nhost_key_line=" + Command.singleQuote(hostKey.publicLine()) + "\nuser_data="
                + Command.singleQuote(Base64.getEncoder().encodeToString(userData.getBytes(UTF_8))) + "\n"
                + Scripts.loadVerbatim(StartupScript.class, "startup.sh");
    }
}
