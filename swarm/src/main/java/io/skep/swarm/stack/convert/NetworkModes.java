package io.skep.swarm.stack.convert;

import io.skep.plans.core.model.trigger.Trigger;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.stack.compose.ComposeMerger;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.convert.UnsupportedKeys.Reason;
import io.skep.swarm.warning.StackWarnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Translates {@code network_mode}, which a swarm ignores. With {@code host}, a service joins its node's network. A swarm
 * refuses the network {@code none}, so such a service gets an internal network of its own. Both lose their {@code ports},
 * as under Compose.
 */
public final class NetworkModes {
    private static final String HOST_KEY = "skep-host";

    /** A service that has this mode already gets no other networks from a later change. */
    private static final Trigger NEW_MODE = (change, stored) -> stored.isEmpty()
            || !ServiceSpec.of(stored.get())
                    .networks()
                    .equals(ServiceSpec.of(change.valuesAfter().orElse(Entries.NONE))
                            .networks());

    private NetworkModes() {}

    /** Returns {@code none} or {@code host} if the service has that mode, and no networks that contradict it. */
    public static Optional<String> translatable(Mapping service) {
        return service.text("network_mode")
                .filter(List.of("none", "host")::contains)
                .filter(_ -> ComposeMerger.networks(service).isEmpty());
    }

    /** Returns the model with networks in place of the modes that have an equivalent. */
    public static Mapping translate(Mapping model) {
        Mapping translated = model;
        for (String name : model.mapping("services").entries().keySet()) {
            Optional<String> mode = translatable(model.mapping("services").mapping(name));
            if (mode.isPresent()) {
                translated = translate(translated, name, mode.get().equals("host"));
            }
        }
        return translated;
    }

    private static Mapping translate(Mapping model, String name, boolean isHost) {
        Mapping service = model.mapping("services").mapping(name);
        SourceRange location = service.keyRange("network_mode");
        Mapping empty = new Mapping(Map.of(), location);
        YamlNode yes = YamlNode.stringScalar("true", location);
        String key = isHost ? HOST_KEY : unusedKey(model, name + "-none");
        Mapping network = isHost
                ? empty.with("external", yes).with("name", YamlNode.stringScalar("host", location))
                : empty.with("internal", yes);
        Mapping attached = service.without("network_mode").without("ports").with("networks", empty.with(key, empty));
        if (!isHost) {
            // Before Docker Engine 26, the engine forwards an internal network's queries to the host's resolver.
            attached = attached.with("dns", YamlNode.stringScalar("127.0.0.1", location));
        }
        return model.with("networks", model.mapping("networks").with(key, network))
                .with("services", model.mapping("services").with(name, attached));
    }

    private static String unusedKey(Mapping model, String key) {
        return model.mapping("networks").entries().containsKey(key) ? unusedKey(model, key + "-0") : key;
    }

    /** Returns why a mode that {@link #translate} has left cannot be honored. The default bridge is what a task gets. */
    static Optional<Reason> whyUnsupported(Mapping service) {
        return switch (service.text("network_mode").orElse("")) {
            case "", "bridge", "default" -> Optional.empty();
            case "none", "host" -> refusal("It contradicts the service's \"networks\". Remove one of the two keys.");
            default ->
                refusal("A task cannot use the container or network named here, so its traffic would go straight out."
                        + " Replace the key with \"networks\". To keep the service behind a VPN or a proxy, list only a"
                        + " network with \"internal: true\" that the proxy joins too.");
        };
    }

    private static Optional<Reason> refusal(String text) {
        return Optional.of(new Reason(StackWarnings.ISOLATION_IGNORED, text, List.of(NEW_MODE)));
    }
}
