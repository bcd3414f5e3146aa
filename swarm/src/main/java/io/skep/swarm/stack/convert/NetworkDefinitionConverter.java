package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;

/** Converts a network of a Compose file to a {@code network} block. */
final class NetworkDefinitionConverter {

    private static final String ENCRYPTED = "encrypted";
    private static final String MTU = "com.docker.network.driver.mtu";
    private static final Map<String, String> UNSUPPORTED_POOL_KEYS =
            Map.of("aux_addresses", "A swarm does not reserve auxiliary addresses. Exclude them with ip_range.");

    private NetworkDefinitionConverter() {}

    static void fill(String path, Mapping network, BlockDraft draft, StackModel stack) {
        network.text("driver").filter(driver -> !driver.equals("default")).ifPresent(driver -> {
            if (driver.equals("bridge")) {
                stack.unsupportedKeys()
                        .report(
                                path + ".driver",
                                "A bridge network is limited to one host. skep creates an overlay network instead.",
                                network.keyRange("driver"));
            } else {
                draft.put("driver", Values.text(driver), "driver", network.keyRange("driver"));
            }
        });
        ComposeService.copyScalars(network, draft, "attachable", "internal");
        ComposeService.copyScalar(network, "enable_ipv6", "enable_ipv6", draft, "ipv6");
        if (network.text("enable_ipv4").filter("false"::equals).isPresent()) {
            SourceRange location = network.keyRange("enable_ipv4");
            stack.unsupportedKeys()
                    .report(path + ".enable_ipv4", "Swarm networks always have IPv4 addresses.", location);
        }
        convertOptions(network, draft);
        draft.put("labels", stack.names().labels(network.get("labels")), "labels", network.range());
        ComposeService.nestedMapping(network, "ipam")
                .ifPresent(ipam -> convertIpam(path, ipam, draft, stack.unsupportedKeys()));
    }

    /**
     * Converts {@code driver_opts}. Options for which the block has a dedicated attribute are moved to that attribute.
     */
    private static void convertOptions(Mapping network, BlockDraft draft) {
        network.get("driver_opts").ifPresent(value -> {
            SourceRange location = network.keyRange("driver_opts");
            Map<String, String> options = ComposeService.toStringMap(value);
            String encrypted = options.remove(ENCRYPTED);
            if (encrypted != null && !encrypted.equals("false")) {
                draft.put(ENCRYPTED, Values.bool(true), "driver_opts", location);
            }
            if (draft.supports("mtu") && options.containsKey(MTU)) {
                draft.put("mtu", Values.text(String.valueOf(options.remove(MTU))), "driver_opts", location);
            }
            draft.put("options", Values.textEntries(options), "driver_opts", location);
        });
    }

    private static void convertIpam(String path, Mapping ipam, BlockDraft draft, UnsupportedKeys unsupportedKeys) {
        ipam.text("driver")
                .filter(driver -> !driver.equals("default"))
                .ifPresent(_ -> ComposeService.copyScalar(ipam, "driver", "ipam.driver", draft, "ipam_driver"));
        ipam.get("options")
                .ifPresent(options -> draft.put(
                        "ipam_options", ComposeService.toMapValue(options), "ipam.options", ipam.keyRange("options")));
        List<YamlNode> pools = ipam.get("config").map(YamlNode::items).orElse(List.of());
        for (int index = 0; index < pools.size(); index++) {
            if (pools.get(index) instanceof Mapping pool) {
                unsupportedKeys.report(path + ".ipam.config", pool, UNSUPPORTED_POOL_KEYS);
                if (index == 0) {
                    convertPool(pool, draft);
                } else {
                    draft.block("pool", "ipam.config", pool.range())
                            .ifPresent(poolDraft -> convertPool(pool, poolDraft));
                }
            }
        }
    }

    private static void convertPool(Mapping pool, BlockDraft draft) {
        ComposeService.copyScalars(pool, draft, "subnet", "gateway", "ip_range");
    }
}
