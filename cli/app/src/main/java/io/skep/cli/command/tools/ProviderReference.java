package io.skep.cli.command.tools;

import io.skep.cli.context.SkepCommand;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.provider.ProviderBlocks;
import io.skep.plans.provider.install.ProviderSource;
import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.NameSuggester;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what {@code skep explain} says about the providers that the topology requires. Evaluates nothing. */
final class ProviderReference {
    private final SkepCommand skep;
    private final SortedMap<String, List<String>> constraints;
    private final Diagnostics problems = new Diagnostics();

    ProviderReference(SkepCommand skep) {
        this.skep = skep;
        TopologyReader reader =
                new TopologyReader(skep.context().components().get().blocks(), skep.environment(), problems);
        reader.readModules(skep.directory());
        this.constraints = reader.requiredProviders();
    }

    /** Returns whether a path that starts with this name can be about a provider. */
    static boolean covers(String name) {
        return Kinds.isFromProvider(name) || name.equals(Kinds.RESOURCE);
    }

    boolean isEmpty() {
        return constraints.isEmpty();
    }

    /** Lists the providers, their resource types or their data sources. */
    String list(String kind) {
        List<String> names = (kind.equals(Kinds.PROVIDER) ? names() : typeNames(kind.equals(Kinds.DATA))).toList();
        return names.isEmpty()
                ? "The topology's providers have none."
                : String.join("\n", names) + "\nFor details, run: " + skep.invocation() + " explain "
                        + (kind.equals(Kinds.RESOURCE) ? "" : kind + ".") + names.getFirst();
    }

    /** Returns the schema of a provider's configuration, a resource type or a data source. */
    Schema schema(String kind, String name) {
        boolean data = kind.equals(Kinds.DATA);
        // Each schema takes time to load, so the provider that the name implies comes first.
        Stream<ValueSchema> found = kind.equals(Kinds.PROVIDER)
                ? sources().stream()
                        .filter(source -> name(source).equals(name))
                        .map(source -> load(source).configuration())
                : sources().stream()
                        .sorted(Comparator.comparing(source -> !name.startsWith(name(source) + "_")))
                        .flatMap(source -> load(source).type(name, data).stream())
                        .map(ProviderSchema.TypeSchema::block);
        return ProviderBlocks.toSchema(
                found.findFirst()
                        .orElseThrow(() -> new UserError(
                                "The topology's providers have nothing named \"" + name + "\"."
                                        + NameSuggester.hint(
                                                        name,
                                                        (kind.equals(Kinds.PROVIDER) ? names() : typeNames(data))
                                                                .toList())
                                                .map(hint -> " " + hint)
                                                .orElse(""),
                                NextStep.skep("explain", kind))),
                false);
    }

    private Collection<String> sources() {
        if (isEmpty()) {
            throw problems.hasErrors()
                    ? new UserError(
                            "The topology has errors, so its providers are not known.", NextStep.skep("validate"))
                    : new UserError(
                            "No topology in this directory requires a provider. Add one to terraform { required_providers { ... } }.");
        }
        return constraints.keySet();
    }

    private Stream<String> names() {
        return sources().stream().map(ProviderReference::name);
    }

    private Stream<String> typeNames(boolean data) {
        return sources().stream().flatMap(source -> load(source).typeNames(data).stream());
    }

    private static String name(String source) {
        return ProviderSource.parse(source).type();
    }

    private ProviderSchema load(String source) {
        return skep.providers()
                .schema(
                        source,
                        constraints.getOrDefault(source, List.of()).stream()
                                .filter(constraint -> !constraint.isEmpty())
                                .collect(Collectors.joining(", ")));
    }
}
