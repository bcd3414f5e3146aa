package io.skep.drivers.support;

import static io.skep.drivers.support.DriverSchemas.isSet;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates SSH settings that already conform to {@link SshSettings}. Reports each problem as a complete sentence and
 * performs no I/O.
 */
public final class AccessValidator {

    private static final Pattern FINGERPRINT = Pattern.compile("SHA256:[A-Za-z0-9+/]{43}=?");
    private static final Pattern KEY_LINE = Pattern.compile("(?:ssh|ecdsa)-[a-z0-9-]+ [A-Za-z0-9+/]+=*(?: .*)?");
    private static final Pattern DESTINATION = Pattern.compile("\\s*(?:[a-z]+://)?(?:(?<user>\\S+)@)?"
            + "(?:\\[(?<bracketed>[^]\\s]+)]|(?<host>[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*(?:%[\\w.-]+)?|[^\\s:@/]+))"
            + "(?::(?<port>\\d+))?/?\\s*");

    private final List<String> problems = new ArrayList<>();

    private AccessValidator() {}

    /** Returns the problems in the settings of a host and of each of its jump hosts. */
    public static List<String> validate(Entries settings) {
        AccessValidator validator = new AccessValidator();
        validator.check(settings, "");
        List<Entries> jumps = SshSettings.of(settings).jump();
        for (int index = 0; index < jumps.size(); index++) {
            Entries jump = jumps.get(index);
            String prefix = jumps.size() == 1 ? "jump: " : "jump " + (index + 1) + ": ";
            validator.checkJump(jump, prefix, index == 0);
            validator.check(jump, prefix);
        }
        return validator.problems;
    }

    private void check(Entries settings, String prefix) {
        SshSettings access = SshSettings.of(settings);
        access.address().flatMap(AccessValidator::validateAddress).ifPresent(text -> problems.add(prefix + text));
        List<String> trustSettings = List.of("host_key", "host_fingerprint", "known_hosts").stream()
                .filter(key -> isSet(settings, key))
                .toList();
        if (trustSettings.size() > 1) {
            problems.add(prefix
                    + "Only one of host_key, host_fingerprint and known_hosts may be set, but the block sets "
                    + String.join(" and ", trustSettings) + ".");
        }
        access.hostFingerprint()
                .filter(text -> !FINGERPRINT.matcher(text).matches())
                .ifPresent(text -> problems.add(prefix + "host_fingerprint \"" + text
                        + "\" is not a SHA256 fingerprint. Run `ssh-keygen -l -f FILE` to print one."));
        access.hostKey()
                .filter(text -> !KEY_LINE.matcher(text).matches())
                .ifPresent(text -> problems.add(
                        prefix + "host_key \"" + text + "\" is not a public key. Get it with `ssh-keyscan` or from"
                                + " /etc/ssh/ssh_host_ed25519_key.pub on the host."));
        for (String secret : List.of("passphrase", "password", "sudo_password")) {
            if (settings.get(secret) instanceof Value.Text) {
                problems.add(prefix + secret + " is in plain text. Use a variable with sensitive = true.");
            }
        }
        if (isSet(settings, "certificate") && !isSet(settings, "key") && prefix.isEmpty()) {
            problems.add("certificate is set without key. Set key to the private key that the certificate belongs to.");
        }
        access.port()
                .filter(port -> port < 1 || port > 65535)
                .ifPresent(port -> problems.add(prefix + "port " + port + " is not between 1 and 65535."));
    }

    /**
     * Returns the problem with an address, if any. For ssh or URL syntax with a user or port, suggests the equivalent
     * settings.
     */
    private static Optional<String> validateAddress(String address) {
        Matcher parts = DESTINATION.matcher(address);
        if (!parts.matches()) {
            return Optional.of("address \"" + address + "\" is not a host name or IP address.");
        }
        String host = parts.group("bracketed") == null ? parts.group("host") : parts.group("bracketed");
        // A bracketed IPv6 address is accepted because it resolves, and editing it would force replacement of the
        // host.
        if (address.equals(host) || address.equals("[" + host + "]")) {
            return Optional.empty();
        }
        return Optional.of("address \"" + address + "\" must be only a host name or IP address; write address = \""
                + host + "\""
                + (parts.group("port") == null ? "" : ", port = " + parts.group("port"))
                + (parts.group("user") == null ? "" : ", user = \"" + parts.group("user") + "\"") + ".");
    }

    private void checkJump(Entries jump, String prefix, boolean isFirst) {
        boolean hasHost = isSet(jump, "host");
        if (hasHost == isSet(jump, "address")) {
            problems.add(prefix + (hasHost ? "host and address are both set" : "neither host nor address is set")
                    + ". Set host to another host of the topology, or address to any other machine.");
        } else if (hasHost && !isFirst) {
            problems.add(prefix
                    + "only the first jump block can set host, because a host of the topology has its own route.");
        }
    }
}
