package io.skep.drivers;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The cloud-init user data for the first boot of a cloud image. It sets the host name, installs an SSH host key so that
 * skep knows the key before the first connection, and adds a user who can log in with a key and use sudo. The text
 * contains the private host key, so a driver must pass it to its cloud and nowhere else.
 *
 * @param hostname the host's name
 * @param user the login user, which is created if the image does not have it
 * @param hostKey the host's SSH key pair
 * @param loginLine the authorized public key, as one line
 */
public record CloudInit(String hostname, String user, SshKey hostKey, String loginLine) {

    /** Returns the user data as a cloud-config document. */
    public String userData() {
        String privateKey = new String(hostKey.privateFile(), StandardCharsets.US_ASCII)
                .indent(4)
                .stripTrailing();
        return """
                #cloud-config
                hostname: %s
                ssh_deletekeys: true
                ssh_keys:
                  ed25519_private: |
                %s
                  ed25519_public: "%s"
                users:
                  - default
                  - name: %s
                    lock_passwd: true
                    shell: /bin/sh
                    sudo: "ALL=(ALL) NOPASSWD:ALL"
                    ssh_authorized_keys:
                      - "%s"
                """.formatted(hostname, privateKey, hostKey.publicLine(), user, loginLine);
    }

    /**
     * Returns a MIME multipart document of the user data and the given extra parts. Each part is a cloud-config or a
     * script, as its first line indicates.
     */
    public String userData(String... extraParts) {
        String boundary = "skep-" + UUID.randomUUID();
        StringBuilder text = new StringBuilder(
                        "MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=\"" + boundary + "\"\n\n")
                .append(mimePart(boundary, "cloud-config", userData()));
        for (String extraPart : extraParts) {
            text.append(mimePart(
                    boundary, extraPart.startsWith("#cloud-config") ? "cloud-config" : "x-shellscript", extraPart));
        }
        return text + "--" + boundary + "--\n";
    }

    private static String mimePart(String boundary, String type, String text) {
        return "--" + boundary + "\nContent-Type: text/" + type + "; charset=\"utf-8\"\n\n" + text + "\n";
    }
}
