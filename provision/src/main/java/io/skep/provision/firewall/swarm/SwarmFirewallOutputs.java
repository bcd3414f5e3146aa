package io.skep.provision.firewall.swarm;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.SortedSet;

/**
 * The outputs of a {@code swarm_firewall}.
 *
 * @param member whether the host has the rules, and so must be told about changes of membership
 * @param problem why the last apply left the ports open, or empty text
 * @param undoneFor a digest of the members with which the rules cut a node off, or empty text
 */
public record SwarmFirewallOutputs(boolean member, String problem, String undoneFor) {

    static final SwarmFirewallOutputs IN_FORCE = new SwarmFirewallOutputs(true, "", "");

    private static final SpecReader<SwarmFirewallOutputs> READER = SpecReader.of(SwarmFirewallOutputs.class);

    public static SwarmFirewallOutputs of(Entries outputs) {
        return READER.read(outputs);
    }

    static SwarmFirewallOutputs undone(String problem, SortedSet<String> members) {
        return new SwarmFirewallOutputs(false, problem, digest(members));
    }

    boolean wasUndoneFor(SortedSet<String> members) {
        return undoneFor.equals(digest(members));
    }

    /** Returns how to get the rules that the last apply did not leave in force. */
    public String remedy() {
        return undoneFor.isEmpty()
                ? "Fix that, and apply again. If another firewall protects the ports, set restrict_ports = false in the"
                        + " swarm block."
                : "Add each address from which that node connects to admit in the swarm block, and run"
                        + " `skep apply -replace='swarm_firewall.*'`.";
    }

    Entries toEntries() {
        return Entries.NONE
                .with("member", Values.bool(member))
                .with("problem", Values.text(problem))
                .with("undone_for", Values.text(undoneFor));
    }

    private static String digest(SortedSet<String> members) {
        return Sha256.hex(String.join(" ", members));
    }
}
