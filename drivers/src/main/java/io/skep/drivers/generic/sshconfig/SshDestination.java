package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A machine as it is typed for ssh: {@code [user@]host[:port]}, {@code ssh://[user@]host[:port]}, with an IPv6 address in brackets where a
 * port follows.
 *
 * @param user empty: what a configuration says, or else a default
 * @param port empty: the same
 */
public record SshDestination(String host, Optional<String> user, Optional<Integer> port) {

    private static final Pattern FORM =
            Pattern.compile("(?:ssh://)?(?:(\\S+)@)?(?:\\[([^]\\s]+)]|([^@/\\[\\]\\s]+?))(?::(\\d+))?");
    private static final Pattern BARE_IPV6 =
            Pattern.compile("(?:(.+)@)?([0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*)");

    /** Reads one; anything else is a {@link UserError} that names the place. */
    public static SshDestination of(String text, String place) {
        Matcher six = BARE_IPV6.matcher(text);
        if (six.matches()) {
            return new SshDestination(six.group(2), Optional.ofNullable(six.group(1)), Optional.empty());
        }
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new UserError(place + ": \"" + text + "\" is no host; one is written [user@]host[:port]");
        }
        return new SshDestination(
                matcher.group(2) == null ? matcher.group(3) : matcher.group(2),
                Optional.ofNullable(matcher.group(1)),
                Optional.ofNullable(matcher.group(4)).map(port -> SshHostConfig.port(port, place)));
    }
}
