package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A destination in ssh's syntax: {@code [user@]host[:port]} or {@code ssh://[user@]host[:port]}. An IPv6 address needs
 * brackets if a port follows.
 *
 * @param user the login name, or empty to use the configuration or the default
 * @param port the port, or empty to use the configuration or the default
 */
public record SshDestination(String host, Optional<String> user, Optional<Integer> port) {

    private static final Pattern SYNTAX =
            Pattern.compile("(?:ssh://)?(?:(\\S+)@)?(?:\\[([^]\\s]+)]|([^@/\\[\\]\\s]+?))(?::(\\d+))?");
    private static final Pattern BARE_IPV6 =
            Pattern.compile("(?:(.+)@)?([0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*)");

    /**
     * Parses a destination.
     *
     * @throws UserError naming {@code location} if the text is malformed
     */
    public static SshDestination parse(String text, String location) {
        Matcher ipv6 = BARE_IPV6.matcher(text);
        if (ipv6.matches()) {
            return new SshDestination(ipv6.group(2), Optional.ofNullable(ipv6.group(1)), Optional.empty());
        }
        Matcher matcher = SYNTAX.matcher(text);
        if (!matcher.matches()) {
            throw new UserError(
                    location + ": \"" + text + "\" is not a valid destination. Expected [user@]host[:port]");
        }
        return new SshDestination(
                matcher.group(2) == null ? matcher.group(3) : matcher.group(2),
                Optional.ofNullable(matcher.group(1)),
                Optional.ofNullable(matcher.group(4)).map(port -> SshHostConfig.parsePort(port, location)));
    }
}
