package io.skep.cli.health;

import static io.skep.provision.problem.Problem.manual;

import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.LockedOutException;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.ObservedNode;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the next steps for a health problem, in cases where they depend on the rest of the cluster. For example, most
 * commands refuse to run while no manager responds. The advice is then to bring the swarm back first.
 */
record Remedies(HealthInputs inputs, List<HostHealth> hosts) {

    private static final List<NextStep> APPLY = List.of(NextStep.skep("apply"));
    private static final NextStep RECOVER = NextStep.skep("swarm", "recover");

    /**
     * Returns {@code skep apply}. While no manager responds, apply would refuse, so returns the steps that bring the
     * swarm back instead.
     */
    List<NextStep> apply() {
        return inputs.swarmError().isPresent() ? restoreSwarm() : APPLY;
    }

    List<NextStep> forHost(HostHealth host) {
        return switch (host.condition()) {
            case STOPPED -> start();
            case UNREACHABLE ->
                isLockedOut(host)
                        ? manual(LockedOutException.ADVICE)
                        : manual(
                                "Check that the host is on and accepts SSH connections. If its address has changed, correct it"
                                        + " in the topology and run `skep apply`.",
                                replaceOnlyManager(host));
            case FOREIGN -> manual("Check that the topology and the credentials are those of this cluster.");
            case ENGINE_UNREADABLE ->
                manual("Repair the engine or its settings on the host. `journalctl -u docker` shows its log.", apply());
            case LOCKED -> inputs.swarmError().isEmpty() && managesAutolock(host) ? APPLY : Autolock.UNLOCK_STEPS;
            case DOWN ->
                hasStaleManagerAddress()
                        ? apply()
                        : manual("Check that the host can reach the managers on port 2377/tcp.");
            case DRAINED_MANUALLY, DRAINED_FOR_STOP -> List.of(NextStep.skep("activate", argument(host)));
            default -> apply();
        };
    }

    private boolean isLockedOut(HostHealth host) {
        return inputs.cluster()
                .filter(cluster -> cluster.reachability(host.address()).isLockedOut())
                .isPresent();
    }

    /**
     * Returns how to go on if the swarm's only manager is silent. The command is no step of its own, because it gives
     * up the only copy of the swarm.
     */
    private List<NextStep> replaceOnlyManager(HostHealth host) {
        boolean isSilent = inputs.cluster()
                .filter(cluster -> cluster.reachability(host.address()).isSilent())
                .isPresent();
        if (!isSilent || !hosts.stream().filter(this::isManager).toList().equals(List.of(host))) {
            return List.of();
        }
        String command = "skep apply " + Command.quote(PlanOptions.lostOption(host.address()));
        boolean isGeneric = inputs.state()
                .resource(host.address())
                .filter(stored -> HostOutputs.of(stored.spec()).isGeneric())
                .isPresent();
        String replacement = isGeneric
                ? "set the address of a new server in " + host.address() + ", and run `" + command + "`."
                : "run `" + command + " " + Command.quote("-replace=" + host.address())
                        + "`, which deletes the machine with its disk.";
        String emptyStarts = inputs.state().resources().values().stream()
                .filter(stored -> stored.address().is(Kinds.VOLUME)
                        && inputs.state()
                                .resource(stored.address().as(Kinds.BACKUP))
                                .isEmpty())
                .flatMap(stored -> LocalVolumeSpec.ifLocal(stored.spec()).stream())
                .filter(volume -> volume.hostAddress().equals(host.address()))
                .map(volume -> " Volume " + volume.name() + " has no backups, and will start empty.")
                .collect(Collectors.joining());
        return manual("It is the only manager. If it is lost for good, " + replacement
                + " That deploys the topology to a new swarm, and restores the volumes from their last good backups."
                + emptyStarts);
    }

    /**
     * Returns the given steps, which restart an engine. If the restart would lock a manager, a step that saves the
     * unlock key comes first.
     */
    List<NextStep> beforeRestart(HostHealth host, List<NextStep> restart) {
        return isManager(host) && inputs.isAutolocked()
                ? manual(
                        "Save the key that `docker swarm unlock-key` prints, because a restart locks the manager.",
                        restart)
                : restart;
    }

    /**
     * Returns the steps that bring back a swarm in which no manager responds. If managers or their engines are merely
     * stopped, the steps start them. Otherwise they are the steps that came with the failed read of the swarm.
     */
    private List<NextStep> restoreSwarm() {
        List<HostHealth> managers = hosts.stream().filter(this::isManager).toList();
        List<NextStep> steps =
                new ArrayList<>(in(managers, HostCondition.STOPPED).isEmpty() ? List.of() : start());
        in(managers, HostCondition.ENGINE_STOPPED)
                .forEach(host -> steps.add(new NextStep.RunOnHost(argument(host), "sudo systemctl start docker")));
        if (!steps.isEmpty()) {
            steps.addAll(inputs.isAutolocked() ? Autolock.UNLOCK_STEPS : List.of());
            return steps;
        }
        List<NextStep> advised =
                inputs.cluster().map(ClusterReading::outageSteps).orElse(List.of());
        // Do not suggest `skep swarm recover` for an autolocked swarm. It forces a new cluster, which Docker cannot do
        // on an autolocked manager.
        return advised.isEmpty() || (advised.contains(RECOVER) && inputs.isAutolocked())
                ? manual("Bring a quorum of the managers back online.")
                : advised;
    }

    /**
     * Returns one command that starts all stopped hosts together, because a manager may need the others for a quorum.
     */
    private List<NextStep> start() {
        List<HostHealth> stopped = in(hosts, HostCondition.STOPPED);
        Stream<String> arguments = stopped.size() > 1 && stopped.size() == hosts.size()
                ? Stream.of("-all")
                : stopped.stream().map(this::argument);
        return stopped.isEmpty()
                ? List.of()
                : List.of(new NextStep.RunSkep(
                        Stream.concat(Stream.of("start"), arguments).toList()));
    }

    /**
     * Returns the argument that names a host in a command. That is its label, or its full address if another host has
     * the same text as its name or label.
     */
    String argument(HostHealth host) {
        String label = host.address().label();
        return hosts.stream()
                        .anyMatch(other -> !other.address().equals(host.address())
                                && (other.name().equals(label)
                                        || other.address().label().equals(label)))
                ? host.address().toString()
                : label;
    }

    /** Returns whether nodes may be down because they look for a manager at an address that it no longer has. */
    private boolean hasStaleManagerAddress() {
        return hosts.stream()
                .filter(this::isManager)
                .flatMap(host -> inputs.observed(host.address().node()).stream())
                .anyMatch(node -> node instanceof Observed.Present(Entries values, Entries _)
                        && ObservedNode.of(values).formerAddress().isPresent());
    }

    private boolean isManager(HostHealth host) {
        return inputs.storedOutput(host.address().node(), "role").equals(Optional.of(NodeSpec.MANAGER));
    }

    private boolean managesAutolock(HostHealth host) {
        return inputs.state()
                .resource(host.address().node())
                .filter(node -> NodeDocument.mayBeLocked(node.spec()))
                .isPresent();
    }

    private static List<HostHealth> in(List<HostHealth> hosts, HostCondition condition) {
        return hosts.stream().filter(host -> host.condition() == condition).toList();
    }
}
