package io.skep.provision.firewall.owner;

import java.util.List;
import java.util.function.Predicate;

/**
 * A rule of iptables or nftables, as far as it concerns the first packet of a connection from an arbitrary address.
 *
 * @param chain the chain to which the rule jumps or goes, or empty text
 */
record FilterRule(List<Condition> conditions, Verdict verdict, String chain) {

    enum Verdict {
        ACCEPT,
        DENY,
        RETURN,
        JUMP,
        GOTO,
        NONE
    }

    /** The first packet of a connection to a port, which arrives on an interface. */
    record Packet(String device, String protocol, int port) {}

    sealed interface Condition {
        Condition ALWAYS = new Test(_ -> true);

        /** Stands for whatever singles out some clients, such as their address. */
        Condition NEVER = new Test(_ -> false);

        static Condition constant(boolean holds) {
            return holds ? ALWAYS : NEVER;
        }

        /** A condition on the destination port. */
        record OnPort(Predicate<Packet> test) implements Condition {}

        record Test(Predicate<Packet> test) implements Condition {}

        /** A condition on the destination address. Beside a port, it is taken for one of the host's own. */
        record OnDestination() implements Condition {}

        /** A condition that skep cannot judge, such as a rate. It does not keep a rule from opening the port that it names. */
        record Unknown() implements Condition {}
    }

    boolean matches(Packet packet) {
        boolean namesPort = conditions.stream().anyMatch(Condition.OnPort.class::isInstance);
        return conditions.stream().allMatch(condition -> switch (condition) {
            case Condition.OnPort(Predicate<Packet> test) -> test.test(packet);
            case Condition.Test(Predicate<Packet> test) -> test.test(packet);
            case Condition.OnDestination _ -> namesPort;
            case Condition.Unknown _ -> namesPort && verdict == Verdict.ACCEPT;
        });
    }

    /** Returns whether an interface's name matches a pattern that may end in a wildcard. */
    static boolean isDevice(String pattern, String device) {
        return (pattern.endsWith("+") || pattern.endsWith("*"))
                ? device.startsWith(pattern.substring(0, pattern.length() - 1))
                : device.equals(pattern);
    }
}
