package io.skep.plans.core.config.source;

import io.skep.plans.failure.UserError;
import io.skep.plans.provider.install.ProviderSource;
import io.skep.plans.provider.install.VersionConstraint;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A module source in a registry, in Terraform's syntax, with the versions that its call allows.
 *
 * @param path {@code NAMESPACE/NAME/PROVIDER}, which is safe in a URL
 */
public record RegistrySource(String host, String path, String subdirectory, VersionConstraint versions)
        implements RemoteSource {

    private static final String HOST = "(?:localhost|[\\p{Alnum}-]+(?:\\.[\\p{Alnum}-]+)+)(?::[1-9]\\d{0,4})?";
    private static final String NAME = "\\p{Alnum}(?:[\\w-]*\\p{Alnum})?";

    /** The two Git hosts are shorthands for repositories. */
    private static final Pattern SYNTAX = Pattern.compile("(?!github\\.com/|bitbucket\\.org/)(?:(" + HOST + ")/)?("
            + NAME + "/" + NAME + "/[0-9a-z]+)(?://([^?\\p{Cntrl}]*))?");

    /** Returns the registry address that a text names, with any version, or empty if it is not in that syntax. */
    static Optional<RegistrySource> parse(String text) {
        Matcher match = SYNTAX.matcher(text);
        return match.matches()
                ? Optional.of(new RegistrySource(
                        ProviderSource.normalHost(Objects.toString(match.group(1), ProviderSource.DEFAULT_HOST)),
                        match.group(2),
                        Objects.toString(match.group(3), ""),
                        VersionConstraint.parse("")))
                : Optional.empty();
    }

    /**
     * Returns this source with a version constraint. Unlike a provider's in OpenTofu, its versions may start with
     * {@code v}, and {@code ~> 5} has no upper bound.
     *
     * @throws UserError if the text is not a version constraint
     */
    RegistrySource limitedTo(String constraint) {
        String plain = constraint.replaceAll("(?<![\\w.+-])v(?=\\d)", "").replaceAll("~>(?=\\s*\\d+\\s*(,|$))", ">=");
        return new RegistrySource(host, path, subdirectory, VersionConstraint.parse(plain));
    }

    /** Calls with different constraints have a pin each, so that changing one call moves no other. */
    @Override
    public String lockName() {
        return ((host.equals(ProviderSource.DEFAULT_HOST) ? "" : host + "/") + path + " " + versions).strip();
    }
}
