package io.skep.provision.firewall.owner;

import io.skep.provision.firewall.owner.FilterRule.Packet;
import io.skep.provision.firewall.owner.FilterRule.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A table of iptables or nftables.
 *
 * @param inputs the policy of each chain through which the packets for the host itself pass
 */
record FilterTable(String name, Map<String, List<FilterRule>> chains, Map<String, Verdict> inputs) {

    FilterTable(String name) {
        this(name, new HashMap<>(), new HashMap<>());
    }

    void add(String chain, FilterRule rule) {
        chains.computeIfAbsent(chain, _ -> new ArrayList<>()).add(rule);
    }

    /** Returns whether a program on the host would not get the packet. It must pass every input chain. */
    boolean denies(Packet packet) {
        return inputs.entrySet().stream()
                .anyMatch(input -> verdict(input.getKey(), packet).orElse(input.getValue()) == Verdict.DENY);
    }

    /** Returns empty if the packet comes back from the chain. The kernel loads no table whose chains form a loop. */
    Optional<Verdict> verdict(String chain, Packet packet) {
        for (FilterRule rule : chains.getOrDefault(chain, List.of())) {
            if (!rule.matches(packet)) {
                continue;
            }
            Optional<Verdict> verdict = switch (rule.verdict()) {
                case ACCEPT, DENY -> Optional.of(rule.verdict());
                case JUMP, GOTO -> verdict(rule.chain(), packet);
                case RETURN, NONE -> Optional.empty();
            };
            if (verdict.isPresent() || rule.verdict() == Verdict.RETURN || rule.verdict() == Verdict.GOTO) {
                return verdict;
            }
        }
        return Optional.empty();
    }
}
