package io.skep.provision.firewall.swarm;

import static io.skep.provision.firewall.swarm.SwarmFirewallType.SERVICE;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Answers the commands of a {@code swarm_firewall} on a simulated host. It stores rules, but filters nothing.
 *
 * @param files the host's files, by path
 */
record SimulatedSwarmFirewall(SortedMap<String, String> files) {

    private static final String CONTROL = SERVICE.path("control");
    private static final String RULES = SERVICE.path("rules");
    private static final String MEMBERS = SERVICE.path("members");
    private static final String TRIAL = SERVICE.path("trial");
    private static final String TRIAL_ID = "1";

    /** Executes a command of this package, or returns empty for any other command. */
    Optional<CommandResult> respond(Command command) {
        String line = command.line();
        if (!line.contains("swarm-firewall")) {
            return Optional.empty();
        }
        String input = command.input()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
        String output = "";
        if (line.equals(SwarmFirewallType.STATUS.line())) {
            output = files.containsKey(CONTROL) ? status() : "";
        } else if (line.equals(SERVICE.install().line())) {
            files.put(CONTROL, "");
        } else if (line.equals(SERVICE.setMembers().line())) {
            if (files.containsKey(CONTROL)) {
                files.put(MEMBERS, input);
            }
        } else if (line.startsWith("sh " + CONTROL + " try ")) {
            files.put(TRIAL, input);
            output = TRIAL_ID;
        } else if (line.equals(SERVICE.confirm(TRIAL_ID).line())) {
            Optional.ofNullable(files.remove(TRIAL)).ifPresent(rules -> files.put(RULES, rules));
        } else if (line.equals(SERVICE.remove().line())) {
            files.keySet().removeAll(Set.of(CONTROL, RULES, MEMBERS, TRIAL));
        } else {
            return Optional.empty();
        }
        return Optional.of(new CommandResult(0, output, ""));
    }

    private String status() {
        return "enabled\n" + (files.containsKey(TRIAL) ? "" : "intact\n")
                + "control " + Sha256.hex(SERVICE.script()) + "\n"
                + "rules " + Sha256.hex(files.getOrDefault(RULES, "")) + "\n"
                + "members " + Sha256.hex(files.getOrDefault(MEMBERS, "")) + "\n";
    }
}
