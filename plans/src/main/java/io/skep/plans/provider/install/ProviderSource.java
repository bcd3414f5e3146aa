package io.skep.plans.provider.install;

import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.NameSuggester;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A provider's source address, in lowercase. Terraform's registry is replaced by OpenTofu's, which skep may use. */
public record ProviderSource(String host, String namespace, String type) {

    public static final String DEFAULT_HOST = "registry.opentofu.org";

    /** Its terms allow downloads only for use with Terraform. */
    static final String TERRAFORM_HOST = "registry.terraform.io";

    private static final String NAME = "[a-z0-9]([a-z0-9_-]*[a-z0-9])?";
    private static final String HOST = "[a-z0-9]([a-z0-9.-]*[a-z0-9])?(:[1-9]\\d{0,4})?";

    public ProviderSource {
        host = normalHost(host);
        namespace = namespace.toLowerCase(Locale.ROOT);
        type = type.toLowerCase(Locale.ROOT);
    }

    /** Returns a registry's host as skep names it. */
    public static String normalHost(String host) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst(":443$", "");
        return name.equals(TERRAFORM_HOST) ? DEFAULT_HOST : name;
    }

    /**
     * Parses {@code [[HOST/]NAMESPACE/]TYPE}. Each part of the result is safe as a file name and in a URL.
     *
     * @throws UserError if the text is not a source address
     */
    public static ProviderSource parse(String text) {
        String[] parts = text.split("/", -1);
        int count = parts.length;
        ProviderSource source = new ProviderSource(
                count > 2 ? parts[0] : DEFAULT_HOST, count > 1 ? parts[count - 2] : "hashicorp", parts[count - 1]);
        if (count > 3 || !source.host.matches(HOST) || !source.namespace.matches(NAME) || !source.type.matches(NAME)) {
            throw new UserError("Invalid provider source \"" + text
                    + "\". Write NAMESPACE/TYPE or HOST/NAMESPACE/TYPE, such as \"hashicorp/dns\".");
        }
        return source;
    }

    /** Returns the full addresses under which lock files and mirrors may hold the provider, the preferred one first. */
    List<String> addresses() {
        String name = "/" + namespace + "/" + type;
        return host.equals(DEFAULT_HOST) ? List.of(host + name, TERRAFORM_HOST + name) : List.of(host + name);
    }

    /** Returns a question, with a space before it, if this is none of the known providers but resembles one. */
    String suggestion(List<ProviderSource> known) {
        return NameSuggester.closest(
                        type, known.stream().map(ProviderSource::type).toList())
                .filter(_ -> !known.contains(this))
                .flatMap(closest -> known.stream()
                        .filter(other -> other.type.equals(closest))
                        .findFirst())
                .map(other -> " Did you mean \"" + other + "\"?")
                .orElse("");
    }

    /** Returns the providers at those addresses that have the form {@code HOST/NAMESPACE/TYPE}. */
    static List<ProviderSource> at(Stream<String> addresses) {
        return addresses
                .sorted()
                .map(address -> address.split("/", -1))
                .filter(parts -> parts.length == 3)
                .map(parts -> new ProviderSource(parts[0], parts[1], parts[2]))
                .toList();
    }

    @Override
    public String toString() {
        return (host.equals(DEFAULT_HOST) ? "" : host + "/") + namespace + "/" + type;
    }
}
