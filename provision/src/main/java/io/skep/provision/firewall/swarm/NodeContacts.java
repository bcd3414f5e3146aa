package io.skep.provision.firewall.swarm;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.firewall.FirewallScripts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The nodes with which the managers are in contact, including those that joined by hand.
 *
 * @param names the nodes' hostnames by their IDs
 * @param heartbeat how often a node reports to its manager
 */
public record NodeContacts(Map<String, String> names, Duration heartbeat) {

    /** Prints the seconds between two heartbeats, and then a line for each node. */
    public static final Command COMMAND = Command.readOnly("sh", "-c", """
        export DOCKER_HOST=unix:///var/run/docker.sock
        timeout 10 docker info --format '{{.Swarm.Cluster.Spec.Dispatcher.HeartbeatPeriod.Seconds}}' &&
          timeout 10 docker node ls --format '{{.ID}}|{{.Hostname}}|{{.Status}}|{{.ManagerStatus}}'
        """);

    static final NodeContacts NONE = new NodeContacts(Map.of(), Duration.ZERO);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** Asks the first manager that answers. */
    static NodeContacts read(ApplyContext context) throws RemoteException, InterruptedException {
        String reason = "the state has no manager that answers";
        for (Address manager : context.findByOutput(Kinds.NODE, "role", "manager")) {
            if (context.reachability(manager.host()).isSilent()) {
                continue;
            }
            try {
                CommandResult result = context.connect(manager.host()).query(COMMAND);
                FirewallScripts.requireSuccess(result, manager, "docker failed");
                return parse(result.stdout().lines().toList());
            } catch (RemoteException failure) {
                reason = String.valueOf(failure.getMessage());
            }
        }
        throw new RemoteException("the swarm's nodes cannot be listed (" + reason + ")", /* retryable= */ false);
    }

    private static NodeContacts parse(List<String> lines) throws RemoteException {
        if (lines.isEmpty() || !lines.getFirst().matches("[0-9.]+")) {
            throw new RemoteException("docker did not report the swarm's heartbeat", /* retryable= */ false);
        }
        Map<String, String> names = new TreeMap<>();
        lines.stream()
                .map(line -> line.split("\\|", -1))
                .filter(node -> node.length == 4
                        && node[2].equalsIgnoreCase("ready")
                        && !node[3].equalsIgnoreCase("unreachable"))
                .forEach(node -> names.put(node[0], node[1]));
        return new NodeContacts(names, Duration.ofSeconds((long) Math.ceil(Double.parseDouble(lines.getFirst()))));
    }

    /** Returns how long it takes until a loss of contact shows. The managers give up on a node after three heartbeats. */
    Duration timeToNotice() {
        return names.size() < 2 ? Duration.ZERO : heartbeat.multipliedBy(3).plusSeconds(5);
    }

    /** Watches these nodes for as long as a loss takes to show, and returns a clause about the first one. */
    Optional<String> awaitLoss(ApplyContext context) throws InterruptedException {
        Instant end = context.now().plus(timeToNotice());
        if (context.now().isBefore(end)) {
            context.progress("checking that every node stays in contact");
        }
        while (context.now().isBefore(end)) {
            context.sleep(POLL_INTERVAL);
            Map<String, String> lost = new TreeMap<>(names);
            try {
                lost.keySet().removeAll(read(context).names().keySet());
            } catch (RemoteException failure) {
                return Optional.of(String.valueOf(failure.getMessage()));
            }
            if (!lost.isEmpty()) {
                return Optional.of("the managers lost contact with " + String.join(", ", lost.values()));
            }
        }
        return Optional.empty();
    }
}
