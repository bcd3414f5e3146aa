package io.skep.drivers;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The cloud-init user data for the first boot of a cloud image. It sets the host name, installs an SSH host key so that
 * skep knows the key before the first connection, and adds a user who can log in with a key and use sudo. The text
 * contains the private host key, so a driver must pass it to its cloud and nowhere else. If the host's containers can
 * read it there, the driver says so with {@link Driver#exposesHostKey}.
 *
 * @param hostname the host's name
 * @param user the login user, which is created if the image does not have it
 * @param hostKey the host's SSH key pair
 * @param loginLine the authorized public key, as one line
 */
public record CloudInit(String hostname, String user, SshKey hostKey, String loginLine) {

    private static final String CLOUD_CONFIG = "#cloud-config";

    /** Keeps the values of earlier parts, and puts this part's list items before theirs. */
    private static final String MERGE_WITH_EARLIER = "Merge-Type: dict(no_replace,recurse_list)+list(prepend)\n";

    /** The words that YAML 1.1 does not read as strings. */
    private static final Set<String> YAML_KEYWORDS =
            Set.of("y", "n", "yes", "no", "on", "off", "true", "false", "null");

    /** Returns the user data as a cloud-config document. */
    public String userData() {
        return CLOUD_CONFIG + "\n" + extensibleConfig() + fixedConfig();
    }

    /**
     * Returns a MIME multipart document of the user data and the given extra parts. Each part is a cloud-config, a
     * script or another format of cloud-init, as its first line indicates. A cloud-config can add users and commands,
     * but cannot remove skep's user or change the host key.
     */
    public String userData(String... extraParts) {
        String boundary = "skep-" + UUID.randomUUID();
        String delimiter = "--" + boundary + "\n";
        StringBuilder text = new StringBuilder(
                "MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=\"" + boundary + "\"\n\n");
        for (String extraPart : extraParts) {
            // A byte order mark would hide the first line from cloud-init and from the kernel.
            text.append(delimiter).append(mimePart(/* extraHeaders= */ "", extraPart.replaceFirst("^\uFEFF", "")));
        }
        // skep's parts come last, because each cloud-config decides how it is merged with the earlier ones.
        text.append(delimiter).append(mimePart(MERGE_WITH_EARLIER, CLOUD_CONFIG + "\n" + extensibleConfig()));
        text.append(delimiter).append(mimePart(/* extraHeaders= */ "", CLOUD_CONFIG + "\n" + fixedConfig()));
        return text + "--" + boundary + "--\n";
    }

    /**
     * Returns the settings that the user's cloud-config may override or, if they are lists, extend.
     * They include {@code prefer_fqdn_over_hostname: false}, because the RHEL family would
     * otherwise use the cloud's fully qualified name as the host name.
     */
    private String extensibleConfig() {
        String config = """
                hostname: %s
                prefer_fqdn_over_hostname: false
                users:
                  - default
                  - name: %s
                    lock_passwd: true
                    shell: /bin/sh
                    sudo: "ALL=(ALL) NOPASSWD:ALL"
                    ssh_authorized_keys:
                      - %s
                bootcmd:
                  - %s
                """.formatted(
                        scalar(hostname),
                        scalar(user),
                        quoted(loginLine),
                        quoted(HostKeyReplacement.discardInheritedKey(hostKey)));
        // A user other than "skep" may come with the image, or get a password from the cloud. If
        // that password has expired, sshd demands a new one even after a login with a key. So clear
        // the expiry for such a user.
        return user.equals("skep") ? config : config + """
                  - [sh, -c, 'if grep -q "^$0:[^:]*:0:" /etc/shadow; then chage -d "$(date +%%F)" "$0"; fi', %s]
                chpasswd:
                  expire: false
                """.formatted(scalar(user));
    }

    /** Returns the settings without which skep could not connect. */
    private String fixedConfig() {
        String privateKey = new String(hostKey.privateFile(), StandardCharsets.US_ASCII)
                .indent(4)
                .stripTrailing();
        String config = """
                ssh_deletekeys: true
                ssh_keys:
                  ed25519_private: |
                %s
                  ed25519_public: %s
                """.formatted(privateKey, quoted(hostKey.publicLine()));
        // By default, cloud-init blocks root logins with the SSH keys that the cloud supplies, and
        // skep's key may be one of them.
        return user.equals("root") ? config + "disable_root: false\n" : config;
    }

    private static String scalar(String text) {
        return text.matches("[a-z][a-z0-9._-]*") && !YAML_KEYWORDS.contains(text) ? text : quoted(text);
    }

    /** Returns a double-quoted YAML string that consists of printable ASCII characters. */
    private static String quoted(String text) {
        return text.codePoints()
                .mapToObj(character -> character == '"' || character == '\\'
                        ? "\\" + (char) character
                        : isPrintableAscii(character) ? Character.toString(character) : "\\U%08x".formatted(character))
                .collect(Collectors.joining("", "\"", "\""));
    }

    private static boolean isPrintableAscii(int character) {
        return character >= ' ' && character <= '~';
    }

    private static String mimePart(String extraHeaders, String text) {
        if (text.matches("(?is)(MIME-Version:|Content-Type: *multipart/).*")) {
            // A MIME document has its own headers.
            return text + "\n";
        }
        // cloud-init detects its other formats, such as #include, in a part that is declared as a script.
        String type = text.matches("(?s)" + CLOUD_CONFIG + "(\\s.*)?") ? "cloud-config" : "x-shellscript";
        String headers = extraHeaders + "Content-Type: text/" + type + "; charset=\"utf-8\"\n";
        // cloud-init corrupts anything but plain ASCII unless the part is in base64. Only such
        // parts are encoded, because base64 makes a part a third larger and clouds limit the size
        // of user data.
        if (text.chars().allMatch(character -> isPrintableAscii(character) || character == '\n' || character == '\t')) {
            return headers + "\n" + text + "\n";
        }
        return headers + "Content-Transfer-Encoding: base64\n\n"
                + Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(text.getBytes(StandardCharsets.UTF_8))
                + "\n";
    }
}
