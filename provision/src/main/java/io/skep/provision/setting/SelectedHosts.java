package io.skep.provision.setting;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects a topology's hosts for a setting, and gives {@code self} its meaning on each. */
final class SelectedHosts {

    /**
     * The placeholder host that {@code self} refers to until {@link Candidate#bind} puts a real
     * host in its place. The tilde keeps it apart from every declared name.
     */
    private static final String ANY_HOST = "host.self~";

    private static final List<String> OUTPUTS = List.of("address", "private_address", "id", "user");

    /** The value of {@code self} while a block is evaluated. */
    static final Entries PLACEHOLDERS = Entries.of(Stream.concat(OUTPUTS.stream(), Stream.of("name", "role", "labels"))
            .collect(Collectors.toMap(name -> name, name -> unknown(ANY_HOST, name))));

    private record Labeled(String role, Value labels) {
        static final SpecReader<Labeled> READER = SpecReader.of(Labeled.class);
    }

    /** Returns whether a value depends on {@code self}, so that each host has its own. */
    static boolean usesSelf(Value value) {
        return OpaqueValues.origins(List.of(value)).stream()
                .anyMatch(origin -> origin.resource().equals(ANY_HOST));
    }

    /**
     * A host, with the labels of its engine and its node. The role is empty outside a swarm.
     *
     * @param labels a map, which may be unknown in part or as a whole
     */
    record Candidate(Address address, String name, String role, Value labels) {

        boolean matches(String selector) {
            String[] parts = selector.split("=", 3);
            return switch (parts.length == 1 ? "" : parts[0]) {
                case "role" -> parts[1].equals(role);
                case "label" -> {
                    Value label = label(parts[1]);
                    yield parts.length == 2 ? Outline.of(label).notNull() : label.equals(Values.text(parts[2]));
                }
                default -> Address.parseReference(Kinds.HOST, selector).includes(address);
            };
        }

        /**
         * Returns the label's value if it is still unknown and decides whether the selector
         * matches.
         */
        Optional<Value> awaited(String selector) {
            String[] parts = selector.split("=", 3);
            return Optional.of(selector)
                    .filter(_ -> selector.startsWith("label=") && !matches(selector))
                    .map(_ -> label(parts[1]))
                    .filter(label -> label instanceof Value.Later
                            && (parts.length == 2 || !Outline.differ(label, Values.text(parts[2]))));
        }

        /** Returns the labels that are known. */
        Map<String, String> knownLabels() {
            Map<String, String> known = new TreeMap<>();
            if (labels instanceof Entries(var entries)) {
                entries.forEach((key, value) -> {
                    if (value instanceof Value.Text(String text)) {
                        known.put(key, text);
                    }
                });
            }
            return known;
        }

        /**
         * Returns one label's value. If the whole map is unknown, the map stands in for the label.
         */
        private Value label(String key) {
            return labels instanceof Entries entries ? entries.get(key) : labels;
        }

        /** Returns the value with this host in place of {@code self}, also in the inputs of what is computed later. */
        Value bind(Value value) {
            return switch (value) {
                case Value.Later later
                when isPlaceholder(later) -> field(later.origins().first().output());
                case Value.Later later -> {
                    SortedSet<Value.Origin> origins = later.origins().stream()
                            .map(origin -> origin.resource().equals(ANY_HOST)
                                    ? new Value.Origin(address.toString(), origin.output())
                                    : origin)
                            .collect(Collectors.toCollection(TreeSet::new));
                    if (later.origins().contains(new Value.Origin(ANY_HOST, "labels"))) {
                        origins.addAll(OpaqueValues.origins(List.of(labels)));
                    }
                    yield new Value.Later(bind(later.source()), origins, later.outline());
                }
                case Value.Secret secret -> new Value.Secret(bind(secret.inner()), bind(secret.source()));
                default -> OpaqueValues.mapElements(value, this::bind);
            };
        }

        private Value.Source bind(Value.Source source) {
            return new Value.Source(source.expression(), (Entries) bind(source.captured()));
        }

        private Value field(String field) {
            return switch (field) {
                case "name" -> Values.text(name);
                case "role" -> Values.text(role);
                case "labels" -> labels;
                default -> unknown(address.toString(), field);
            };
        }

        /**
         * Returns whether a value is a plain field of {@code self}, not an expression that uses
         * one.
         */
        private static boolean isPlaceholder(Value.Later later) {
            return later.source().captured().entries().isEmpty()
                    && later.source().expression().startsWith(ANY_HOST);
        }
    }

    private final List<Candidate> candidates;

    /** Leaves out the hosts whose node or engine is among the blocks that could not be evaluated. */
    SelectedHosts(SortedMap<Address, Resource> resources, Set<Address> unresolved) {
        candidates = Address.ofKind(resources, Kinds.HOST).values().stream()
                .filter(host -> !unresolved.contains(host.address().node())
                        && !unresolved.contains(host.address().engine()))
                .map(host -> {
                    Labeled node = labeled(resources, host.address().node());
                    Value labels =
                            merge(labeled(resources, host.address().engine()).labels(), node.labels());
                    return new Candidate(
                            host.address(), HostOutputs.of(host.spec()).nameOr(host.address()), node.role(), labels);
                })
                .toList();
    }

    static boolean isSelector(String text) {
        if (text.matches("(role|label)=.*")) {
            return text.matches("role=(manager|worker)|label=[^=]+(=.*)?");
        }
        try {
            Address address = Address.parseReference(Kinds.HOST, text);
            return (address.is(Kinds.HOST) || address.isModule())
                    && address.name().matches("[\\w-]+");
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    List<Candidate> all() {
        return candidates;
    }

    List<Candidate> matching(List<String> selectors) {
        return candidates.stream()
                .filter(host -> selectors.stream().anyMatch(host::matches))
                .toList();
    }

    /** Returns the unknown values on which it depends which hosts the selectors match. */
    List<Value> awaited(List<String> selectors) {
        return candidates.stream()
                .filter(host -> selectors.stream().noneMatch(host::matches))
                .flatMap(host -> selectors.stream().flatMap(selector -> host.awaited(selector).stream()))
                .toList();
    }

    private static Labeled labeled(SortedMap<Address, Resource> resources, Address address) {
        Resource resource = resources.get(address);
        return Labeled.READER.read(resource == null ? Entries.NONE : (Entries) selectable(resource.spec()));
    }

    /**
     * Leaves out the labels that neither a selector nor {@code self} may use. Using a sensitive
     * label would reveal its value. A label that takes an output of one of skep's own resources
     * stays a reference in every plan, so no plan could match it.
     */
    private static Value selectable(Value value) {
        boolean isLeftOut = value instanceof Value.Later later
                ? !later.origins().stream().allMatch(Value.Origin::isFromProvider)
                : value instanceof Value.Secret;
        return isLeftOut ? Value.NOTHING : OpaqueValues.mapElements(value, SelectedHosts::selectable);
    }

    /**
     * Merges an engine's labels with its node's labels, which win. The result is unknown if either
     * map is.
     */
    private static Value merge(Value ofEngine, Value ofNode) {
        Entries both = Entries.of(Map.of("engine", ofEngine, "node", ofNode));
        return ofEngine instanceof Value.Later || ofNode instanceof Value.Later
                ? new Value.Later(new Value.Source("merge(engine, node)", both), OpaqueValues.origins(List.of(both)))
                : Values.entriesOf(both, "engine")
                        .updatedWith(Entries.NONE.updatedWith(Values.entriesOf(both, "node")));
    }

    private static Value unknown(String host, String output) {
        return Value.Later.of(
                new Value.Origin(host, output),
                output.equals("labels")
                        ? Outline.NONE
                        : Outline.like(output.equals("port") ? Values.number(0) : Values.text("")));
    }
}
