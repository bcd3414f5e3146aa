package io.skep.cli.forward;

import io.skep.plans.failure.UserError;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A port of this machine, and the task's port that it leads to.
 *
 * @param local the port to listen on, or 0 for any free one
 */
public record ForwardedPort(int local, int remote) {
    private static final Pattern SYNTAX = Pattern.compile("(?:([0-9]{0,5}):)?([0-9]{1,5})");
    private static final int MAX_PORT = 65_535;

    /** Parses {@code REMOTE}, {@code LOCAL:REMOTE} or {@code :REMOTE}, as {@code kubectl port-forward} does. */
    public static ForwardedPort parse(String text) {
        Matcher parts = SYNTAX.matcher(text);
        if (parts.matches()) {
            int remote = Integer.parseInt(parts.group(2));
            int local = switch (parts.group(1)) {
                case null -> remote;
                case "" -> 0;
                case String number -> Integer.parseInt(number);
            };
            if (remote > 0 && remote <= MAX_PORT && local <= MAX_PORT) {
                return new ForwardedPort(local, remote);
            }
        }
        throw new UserError("Invalid port " + text + ": expected [LOCAL:]REMOTE with TCP ports from 1 to " + MAX_PORT
                + ", such as 5432, 15432:5432, or :5432 for any free local port.");
    }
}
