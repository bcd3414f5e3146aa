package io.skep.plans.core.config.source;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A module source in a registry, in Terraform's syntax. Terraform's registry is replaced by OpenTofu's, which skep may use.
 *
 * @param path {@code NAMESPACE/NAME/PROVIDER}, which is safe in a URL
 * @param subdirectory the module's directory in the package; empty for the top
 */
public record RegistrySource(String host, String path, String subdirectory) {

    public static final String DEFAULT_HOST = "registry.opentofu.org";

    private static final String NAME = "\\p{Alnum}(?:[\\w-]*\\p{Alnum})?";

    /** The two Git hosts are shorthands for repositories. */
    private static final Pattern SYNTAX = Pattern.compile("(?!github\\.com/|bitbucket\\.org/)"
            + "(?:((?:localhost|" + "[\\p{Alnum}-]+(?:\\.[\\p{Alnum}-]+)+)(?::[1-9]\\d{0,4})?)/)?"
            + "(" + NAME + "/" + NAME + "/[0-9a-z]+)(?://([^?\\p{Cntrl}]*))?");

    /** Returns the registry address that a text names, or empty if it is not in that syntax. */
    public static Optional<RegistrySource> parse(String text) {
        Matcher match = SYNTAX.matcher(text);
        if (!match.matches()) {
            return Optional.empty();
        }
        String host = Optional.ofNullable(match.group(1))
                .map(name -> name.toLowerCase(Locale.ROOT).replaceFirst(":443$", ""))
                .filter(name -> !name.equals("registry.terraform.io"))
                .orElse(DEFAULT_HOST);
        return Optional.of(new RegistrySource(
                host, match.group(2), Optional.ofNullable(match.group(3)).orElse("")));
    }
}
