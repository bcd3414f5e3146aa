package io.skep.swarm.stack.convert;

import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.ComposeMerger;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Entry;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** The networks a service joins, in each of which it has its own short name; {@code default} where it names none. */
final class NetworksConverter {


    /** An engine starts no container that has an alias on one of these networks. */
    private static final Set<String> PREDEFINED = Set.of("bridge", "host", "none");

    private NetworksConverter() {}


    static void lower(ComposeService written) {
        ComposeMerger.networks(written.service()).forEach((key, entry) -> {
            Optional<Mapping> declared = written.stack().declared("networks", key);
            if (declared.isEmpty() && !key.equals(ComposeMerger.DEFAULT_NETWORK)) {
                written.wrong("networks", "There is no \"" + key + "\" among the networks of the file.", entry.place());
                return;
            }
            Mapping network = declared.orElse(new Mapping(Map.of(), entry.place()));
            Mapping settings =
                    entry.value() instanceof Mapping mapping ? mapping : new Mapping(Map.of(), entry.place());
            join(written, key, written.stack().address("network", key, network), settings, entry.place());
        });
    }

    private static void join(ComposeService written, String key, Address address, Mapping settings, SourceRange place) {
        List<String> aliases =
                new ArrayList<>(PREDEFINED.contains(address.name()) ? List.of() : List.of(written.name()));
        settings.get("aliases").map(YamlNode::texts).ifPresent(aliases::addAll);
        written.draft().block("network", "networks", place).ifPresent(network -> {
            network.put("source", Values.text(StackNames.reference(address)), "source", place)
                    .put(
                            "aliases",
                            Values.texts(aliases.stream().distinct().sorted().toList()),
                            "aliases",
                            place);
            settings.get("driver_opts")
                    .ifPresent(options -> network.put(
                            "options", ComposeService.dictionary(options), "driver_opts", settings.place("driver_opts")));
        });
        settings.entries().forEach((name, entry) -> {
            if (!List.of("aliases", "driver_opts").contains(name)
                    && !name.startsWith("x-")
                    && !YamlNode.nothing(entry.value())) {
                written.leftOut("networks." + key + "." + name, "A swarm chooses it for each task.", entry.place());
            }
        });
    }
}
