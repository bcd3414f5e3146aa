package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;

/** A network of a Compose file as the block {@code network}. */
final class NetworkDraft {

    private static final String ENCRYPTED = "encrypted";
    private static final String MTU = "com.docker.network.driver.mtu";
    private static final Map<String, String> WITHOUT_IN_POOL =
            Map.of("aux_addresses", "A swarm keeps no such addresses. Leave a gap with ip_range.");

    private NetworkDraft() {}

    static void fill(Mapping network, BlockDraft draft, StackModel stack) {
        network.text("driver").filter(driver -> !driver.equals("default")).ifPresent(driver -> {
            if (driver.equals("bridge")) {
                stack.leftOut()
                        .tell(
                                "networks.driver",
                                "A bridge is of one host. The network is an overlay.",
                                network.place("driver"));
            } else {
                draft.put("driver", Values.text(driver), "driver", network.place("driver"));
            }
        });
        ComposeService.scalars(network, draft, "attachable", "internal");
        ComposeService.scalar(network, "enable_ipv6", "enable_ipv6", draft, "ipv6");
        if (network.text("enable_ipv4").filter("false"::equals).isPresent()) {
            SourceRange place = network.place("enable_ipv4");
            stack.leftOut().tell("networks.enable_ipv4", "Every network of a swarm has IPv4 addresses.", place);
        }
        options(network, draft);
        draft.put("labels", stack.names().labels(network.get("labels")), "labels", network.range());
        ComposeService.inner(network, "ipam").ifPresent(ipam -> addresses(ipam, draft, stack.leftOut()));
    }

    /** What the block has words of its own for does not stand among the options. */
    private static void options(Mapping network, BlockDraft draft) {
        network.get("driver_opts").ifPresent(value -> {
            SourceRange place = network.place("driver_opts");
            Map<String, String> options = ComposeService.textMap(value);
            String encrypted = options.remove(ENCRYPTED);
            if (encrypted != null && !encrypted.equals("false")) {
                draft.put(ENCRYPTED, Values.bool(true), "driver_opts", place);
            }
            if (draft.knows("mtu") && options.containsKey(MTU)) {
                draft.put("mtu", Values.text(String.valueOf(options.remove(MTU))), "driver_opts", place);
            }
            draft.put("options", Values.textEntries(options), "driver_opts", place);
        });
    }

    private static void addresses(Mapping ipam, BlockDraft draft, UnsupportedKeys leftOut) {
        ipam.text("driver")
                .filter(driver -> !driver.equals("default"))
                .ifPresent(_ -> ComposeService.scalar(ipam, "driver", "ipam.driver", draft, "ipam_driver"));
        ipam.get("options")
                .ifPresent(options ->
                        draft.put("ipam_options", ComposeService.dictionary(options), "ipam.options", ipam.place("options")));
        List<YamlNode> pools = ipam.get("config").map(YamlNode::items).orElse(List.of());
        for (int index = 0; index < pools.size(); index++) {
            if (pools.get(index) instanceof Mapping pool) {
                leftOut.tell("networks.ipam.config", pool, WITHOUT_IN_POOL);
                if (index == 0) {
                    pool(pool, draft);
                } else {
                    draft.block("pool", "ipam.config", pool.range()).ifPresent(further -> pool(pool, further));
                }
            }
        }
    }

    private static void pool(Mapping pool, BlockDraft draft) {
        ComposeService.scalars(pool, draft, "subnet", "gateway", "ip_range");
    }
}
