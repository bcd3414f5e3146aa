package io.skep.swarm.node.membership;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;

/**
 * Manages an iptables rule that redirects a host's traffic from a manager's stale address to its current one. The rule
 * lasts until the manager advertises its current address or the host reboots. See iptables(8) and
 * iptables-extensions(8).
 */
final class AddressRedirect {

    private static final String RULE_COMMENT = "skep-detour";
    /** How many seconds iptables waits for other processes that are changing its tables. */
    private static final String LOCK_WAIT_SECONDS = "10";

    private AddressRedirect() {}

    /** Adds the rule unless it already exists. */
    static void add(Connection host, StaleAddress stale) throws RemoteException, InterruptedException {
        if (!host.query(ruleCommand("-C", stale, /* mutating= */ false)).isSuccess()
                && !host.run(ruleCommand("-I", stale, /* mutating= */ true)).isSuccess()) {
            throw new RemoteException(
                    "iptables could not redirect " + stale.advertised() + " to the manager's current address "
                            + stale.current() + ". The host cannot join without this redirect",
                    /* retryable= */ false);
        }
    }

    /** Removes all redirect rules from the host, and returns whether it had any. */
    static boolean removeAll(Connection host) throws RemoteException, InterruptedException {
        boolean hadRule = false;

        for (String executable : List.of("iptables", "ip6tables")) {
            // If the kernel or the system has no such table, there is no rule to remove.
            for (Command delete : deleteCommands(
                    executable, host.query(listCommand(executable)).stdout())) {
                if (!host.run(delete).isSuccess()) {
                    throw new RemoteException(
                            "could not remove an iptables rule: " + delete.line(), /* retryable= */ true);
                }
                hadRule = true;
            }
        }
        return hadRule;
    }

    static Command ruleCommand(String operation, StaleAddress stale, boolean mutating) {
        boolean ipv6 = stale.advertised().contains(":");
        String destination = ipv6 ? "[" + stale.current() + "]:" + stale.port() : stale.current() + ":" + stale.port();
        List<String> args = List.of(
                ipv6 ? "ip6tables" : "iptables",
                "-w",
                LOCK_WAIT_SECONDS,
                "-t",
                "nat",
                operation,
                "OUTPUT",
                "-p",
                "tcp",
                "-d",
                stale.advertised(),
                "--dport",
                stale.port(),
                "-m",
                "comment",
                "--comment",
                RULE_COMMENT,
                "-j",
                "DNAT",
                "--to-destination",
                destination);
        return command(args, mutating);
    }

    static Command listCommand(String executable) {
        return command(
                List.of(executable, "-w", LOCK_WAIT_SECONDS, "-t", "nat", "-S", "OUTPUT"), /* mutating= */ false);
    }

    /**
     * Returns the commands that delete skep's rules, given the output of {@code iptables -S}, which lists each rule as
     * the arguments that create it.
     */
    static List<Command> deleteCommands(String executable, String listing) {
        List<Command> commands = new ArrayList<>();
        listing.lines().filter(line -> line.contains(RULE_COMMENT)).forEach(line -> {
            List<String> args = new ArrayList<>(List.of(executable, "-w", LOCK_WAIT_SECONDS, "-t", "nat", "-D"));
            // Each line is "-A OUTPUT ...". No argument in skep's rules contains a space.
            args.addAll(List.of(line.strip().replace("\"", "").split("\\s+", -1)).stream()
                    .skip(1)
                    .toList());
            commands.add(command(args, /* mutating= */ true));
        });
        return commands;
    }

    private static Command command(List<String> args, boolean mutating) {
        String[] argv = args.toArray(String[]::new);
        return mutating ? Command.mutating(argv) : Command.readOnly(argv);
    }
}
