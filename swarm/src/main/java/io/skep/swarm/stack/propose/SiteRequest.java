package io.skep.swarm.stack.propose;

import io.skep.plans.failure.UserError;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A domain to serve over HTTPS, from a service of a Compose file.
 *
 * @param port the port in the container, or empty if the file must tell it
 */
public record SiteRequest(String domain, String service, OptionalInt port) {
    private static final Pattern FORM = Pattern.compile("((?:http://)?[\\w*][\\w.-]*)=([\\w.-]+)(?::([1-9]\\d{0,4}))?");
    private static final int MAX_PORT = 65_535;

    /** Parses {@code DOMAIN=SERVICE} or {@code DOMAIN=SERVICE:PORT}. */
    public static SiteRequest parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || (parts.group(3) != null && Integer.parseInt(parts.group(3)) > MAX_PORT)) {
            throw new UserError("Invalid site \"" + text
                    + "\". Write DOMAIN=SERVICE or DOMAIN=SERVICE:PORT, such as -site=app.example.org=web:3000.");
        }
        return new SiteRequest(
                parts.group(1),
                parts.group(2),
                parts.group(3) == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(parts.group(3))));
    }
}
