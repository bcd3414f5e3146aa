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

    private static final String MARK = "skep-detour";
    /** How many seconds iptables waits for other processes that are changing its tables. */
    private static final String PATIENCE = "10";

    private AddressRedirect() {}

    /** Adds the rule unless it already exists. */
    static void lay(Connection host, StaleAddress former) throws RemoteException, InterruptedException {
        if (!host.look(rule("-C", former, false)).ok()) {
            check(host.run(rule("-I", former, true)).ok(), former);
        }
    }

    /** Removes all redirect rules from the host. */
    static void end(Connection host) throws RemoteException, InterruptedException {
        for (String tool : List.of("iptables", "ip6tables")) {
            // If the kernel or the system has no such table, there is no rule to remove.
            for (Command gone : ending(tool, host.look(list(tool)).out())) {
                if (!host.run(gone).ok()) {
                    throw new RemoteException("could not remove an iptables rule: " + gone.line(), true);
                }
            }
        }
    }

    static Command rule(String verb, StaleAddress former, boolean changes) {
        boolean six = former.told().contains(":");
        String to = six ? "[" + former.now() + "]:" + former.port() : former.now() + ":" + former.port();
        List<String> words = List.of(
                six ? "ip6tables" : "iptables",
                "-w",
                PATIENCE,
                "-t",
                "nat",
                verb,
                "OUTPUT",
                "-p",
                "tcp",
                "-d",
                former.told(),
                "--dport",
                former.port(),
                "-m",
                "comment",
                "--comment",
                MARK,
                "-j",
                "DNAT",
                "--to-destination",
                to);
        return command(words, changes);
    }

    static Command list(String tool) {
        return command(List.of(tool, "-w", PATIENCE, "-t", "nat", "-S", "OUTPUT"), false);
    }

    /**
     * Returns the commands that delete skep's rules, given the output of {@code iptables -S}, which lists each rule as
     * the arguments that create it.
     */
    static List<Command> ending(String tool, String listed) {
        List<Command> ending = new ArrayList<>();
        listed.lines().filter(line -> line.contains(MARK)).forEach(line -> {
            List<String> words = new ArrayList<>(List.of(tool, "-w", PATIENCE, "-t", "nat", "-D"));
            // Each line is "-A OUTPUT ...". No argument in skep's rules contains a space.
            words.addAll(List.of(line.strip().replace("\"", "").split("\\s+", -1)).stream()
                    .skip(1)
                    .toList());
            ending.add(command(words, true));
        });
        return ending;
    }

    private static Command command(List<String> words, boolean changes) {
        String[] all = words.toArray(String[]::new);
        return changes ? Command.changing(all) : Command.reading(all);
    }

    private static void check(boolean laid, StaleAddress former) throws RemoteException {
        if (!laid) {
            throw new RemoteException(
                    "iptables could not redirect " + former.told() + " to the manager's current address " + former.now() + ". The host cannot join without this redirect",
                    false);
        }
    }
}
