package io.skep.swarm.stack.convert;

import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.ComposeMerger;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Converts the networks of a service and adds its short name as an alias on each. A service that lists no networks
 * joins {@code default}.
 */
final class NetworkAttachmentsConverter {

    /** The engine refuses to start a container that has an alias on one of these networks. */
    private static final Set<String> PREDEFINED = Set.of("bridge", "host", "none");

    private NetworkAttachmentsConverter() {}

    static void convert(ComposeService service) {
        ComposeMerger.networks(service.definition()).forEach((key, entry) -> {
            Optional<Mapping> declared = service.stack().findDefinition("networks", key);
            if (declared.isEmpty() && !key.equals(ComposeMerger.DEFAULT_NETWORK)) {
                service.reportError(
                        "networks", "\"" + key + "\" is not defined in the top-level networks.", entry.keyRange());
                return;
            }
            Mapping network = declared.orElse(new Mapping(Map.of(), entry.keyRange()));
            Mapping settings =
                    entry.value() instanceof Mapping mapping ? mapping : new Mapping(Map.of(), entry.keyRange());
            attach(service, key, service.stack().address("network", key, network), settings, entry.keyRange());
        });
    }

    private static void attach(
            ComposeService service, String key, Address address, Mapping settings, SourceRange location) {
        List<String> aliases =
                new ArrayList<>(PREDEFINED.contains(address.name()) ? List.of() : List.of(service.name()));
        settings.get("aliases").map(YamlNode::texts).ifPresent(aliases::addAll);
        service.draft().block("network", "networks", location).ifPresent(network -> {
            network.put("source", Values.text(StackNames.reference(address)), "source", location)
                    .put(
                            "aliases",
                            Values.texts(aliases.stream().distinct().sorted().toList()),
                            "aliases",
                            location);
            settings.get("driver_opts")
                    .ifPresent(options -> network.put(
                            "options",
                            ComposeService.toMapValue(options),
                            "driver_opts",
                            settings.keyRange("driver_opts")));
        });
        settings.entries().forEach((name, entry) -> {
            if (!List.of("aliases", "driver_opts").contains(name)
                    && !name.startsWith("x-")
                    && !YamlNode.isNull(entry.value())) {
                service.reportUnsupported(
                        "networks." + key + "." + name,
                        "The swarm assigns this setting for each task.",
                        entry.keyRange());
            }
        });
    }
}
