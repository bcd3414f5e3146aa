package io.skep.drivers.generic;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What is wrong with settings of access that fit their schema, as whole sentences. Pure. */
final class AccessValidator {

    private static final Pattern FINGERPRINT = Pattern.compile("SHA256:[A-Za-z0-9+/]{43}=?");
    private static final Pattern KEY_LINE = Pattern.compile("(?:ssh|ecdsa)-[a-z0-9-]+ [A-Za-z0-9+/]+=*(?: .*)?");
    private static final Pattern DESTINATION = Pattern.compile("\\s*(?:[a-z]+://)?(?:(?<user>\\S+)@)?"
            + "(?:\\[(?<bracketed>[^]\\s]+)]|(?<host>[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*(?:%[\\w.-]+)?|[^\\s:@/]+))"
            + "(?::(?<port>\\d+))?/?\\s*");

    private final List<String> problems = new ArrayList<>();

    private AccessValidator() {}

    /** Those of a host and of each of its jumps. */
    static List<String> of(Entries settings) {
        AccessValidator found = new AccessValidator();
        found.check(settings, "");
        List<Value> jumps = Values.itemsOf(settings, "jump");
        for (int index = 0; index < jumps.size(); index++) {
            if (Values.revealed(jumps.get(index)) instanceof Entries jump) {
                String where = jumps.size() == 1 ? "jump: " : "jump " + (index + 1) + ": ";
                found.checkJump(jump, where, index == 0);
                found.check(jump, where);
            }
        }
        return found.problems;
    }

    private void check(Entries settings, String where) {
        Values.textOf(settings, "address")
                .flatMap(AccessValidator::address)
                .ifPresent(text -> problems.add(where + text));
        List<String> trusts = List.of("host_key", "host_fingerprint", "known_hosts").stream()
                .filter(key -> given(settings, key))
                .toList();
        if (trusts.size() > 1) {
            problems.add(where + "Only one of host_key, host_fingerprint and known_hosts may be given, not "
                    + String.join(" and ", trusts) + ".");
        }
        Values.textOf(settings, "host_fingerprint")
                .filter(text -> !FINGERPRINT.matcher(text).matches())
                .ifPresent(text -> problems.add(where + "host_fingerprint \"" + text
                        + "\" is not a SHA256 fingerprint; ssh-keygen -l -f FILE prints one."));
        Values.textOf(settings, "host_key")
                .filter(text -> !KEY_LINE.matcher(text).matches())
                .ifPresent(
                        text -> problems.add(
                                where + "host_key \"" + text
                                        + "\" is not a public key; ssh-keyscan or the host's /etc/ssh/ssh_host_ed25519_key.pub gives one."));
        for (String secret : List.of("passphrase", "password", "sudo_password")) {
            if (settings.get(secret) instanceof Value.Text) {
                problems.add(where + secret + " stands in plain text; take it from a variable with sensitive = true.");
            }
        }
        if (given(settings, "certificate") && !given(settings, "key") && where.isEmpty()) {
            problems.add("certificate is given without key: name the private key that it certifies.");
        }
        Values.longOf(settings, "port")
                .filter(port -> port < 1 || port > 65535)
                .ifPresent(port -> problems.add(where + "port " + port + " is not between 1 and 65535."));
    }

    /** Recognizes what ssh or a URL would accept in place of a bare name or address. */
    private static Optional<String> address(String written) {
        Matcher parts = DESTINATION.matcher(written);
        if (!parts.matches()) {
            return Optional.of("address \"" + written + "\" is not a host name or IP address.");
        }
        String host = parts.group("bracketed") == null ? parts.group("host") : parts.group("bracketed");
        // A bracketed IPv6 address alone resolves, and replacing it would replace the host.
        if (written.equals(host) || written.equals("[" + host + "]")) {
            return Optional.empty();
        }
        return Optional.of(
                "address \"" + written + "\" must be only a host name or IP address; write address = \"" + host + "\""
                        + (parts.group("port") == null ? "" : ", port = " + parts.group("port"))
                        + (parts.group("user") == null ? "" : ", user = \"" + parts.group("user") + "\"") + ".");
    }

    private void checkJump(Entries jump, String where, boolean first) {
        boolean host = given(jump, "host");
        if (host == given(jump, "address")) {
            problems.add(where + (host ? "host and address are both given" : "neither host nor address is given")
                    + "; a jump is another host of the topology or a machine at an address.");
        } else if (host && !first) {
            problems.add(
                    where + "a host of the topology has a way of its own, so that only the first jump can be one.");
        }
    }

    private static boolean given(Entries settings, String key) {
        return !(settings.get(key) instanceof Value.Nothing);
    }
}
