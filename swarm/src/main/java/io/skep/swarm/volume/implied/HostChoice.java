package io.skep.swarm.volume.implied;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.impact.PlannedNode;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeStanding;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.SwarmSnapshot;
import io.skep.swarm.service.placement.TaskClaim;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.bind.MissingBindSources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Tells where services run, and chooses a node for them as Swarm's scheduler would. */
final class HostChoice {

    private final PlanContext plan;
    private final ReadContext reads;
    private final Ties ties;
    private Optional<SwarmSnapshot> swarm;

    private final Map<String, Address> hostsByNodeId = new HashMap<>();

    /** The topology's nodes as they are after the plan, by host. */
    private final SortedMap<Address, NodeView> nodes = new TreeMap<>();

    /** How unfit a host is. Earlier components weigh more. */
    private record Rank(boolean full, boolean lacksImage, long missingSources, boolean outOfService, int load) {

        static final Comparator<Rank> BEST_FIRST = Comparator.comparing(Rank::full)
                .thenComparing(Rank::lacksImage)
                .thenComparingLong(Rank::missingSources)
                .thenComparing(Rank::outOfService)
                .thenComparingInt(Rank::load);
    }

    HostChoice(PlanContext plan, ReadContext reads, Ties ties) {
        this.plan = plan;
        this.reads = reads;
        this.ties = ties;
        this.swarm = plan.survey(SwarmSnapshot.class);

        Set<Address> desired = plan.desiredAddresses(Kinds.NODE);
        for (PlannedNode node : PlannedNode.all(plan)) {
            Address host = node.address().host();
            node.before().ifPresent(before -> hostsByNodeId.put(before.id(), host));
            node.after().filter(_ -> desired.contains(node.address())).ifPresent(after -> nodes.put(host, after));
        }
    }

    /** Reads the swarm's tasks, which the plan's survey leaves out while no service has local data. */
    void readTasks() throws InterruptedException {
        if (swarm.filter(survey -> survey.tasks().isEmpty()).isEmpty()) {
            return;
        }
        try {
            if (Managers.find(reads) instanceof Managers.SearchResult.Reached manager) {
                swarm = Optional.of(swarm.orElseThrow().withTasks(manager.engine()));
            }
        } catch (RemoteException e) {
            reads.warnNow(CHECK_SKIPPED, "the swarm's tasks were not read: " + FailureMessage.of(e));
        }
    }

    /** Returns the hosts of the topology's nodes. */
    List<Address> all() {
        return List.copyOf(nodes.keySet());
    }

    /** Returns the service as the plan has it: with the platforms of its image, and with the values that it ignores. */
    private ServiceSpec planned(DataUser user) {
        return plan.spec(user.address()).map(ServiceSpec::of).orElse(user.spec());
    }

    boolean hasOneTask(DataUser user) {
        return LocalVolumes.hasOneTask(planned(user));
    }

    /** Returns the hosts of a service's tasks. A node that skep does not manage counts as a host that the topology lacks. */
    List<Address> ofTasks(DataUser user) {
        List<Address> found = ofTasks(user.address());
        // The survey reads no tasks if the constraints of volumes tell where they are.
        return !found.isEmpty()
                ? found
                : LocalVolumeSpec.declaredIn(user.stored()).stream()
                        .flatMap(name -> ties.stored(name).stream())
                        .flatMap(volume -> LocalVolumeSpec.before(plan, volume.address()).stream())
                        .map(LocalVolumeSpec::hostAddress)
                        .distinct()
                        .toList();
    }

    private Stream<SwarmService> running(Address service) {
        return swarm.flatMap(survey -> survey.service(ObjectNames.dockerName(service))).stream();
    }

    private List<Address> ofTasks(Address service) {
        return running(service)
                .flatMap(found -> swarm.flatMap(survey -> survey.nodesOfTasks(found)).stream())
                .flatMap(List::stream)
                .flatMap(id -> Stream.ofNullable(hostsByNodeId.get(id)))
                .distinct()
                .toList();
    }

    /** Returns whether the plan has seen the swarm's services, or the service cannot be among them. */
    boolean knowsTasks(DataUser user) {
        return swarm.isPresent() || plan.valuesBefore(user.address()).isEmpty() || user.isNew();
    }

    /** Returns whether a service mounts a volume before the plan. */
    boolean mountsNow(DataUser user, String volume) {
        return running(user.address())
                .flatMap(service -> service.template().mounts().stream())
                .anyMatch(mount -> mount.source().equals(volume));
    }

    /** Returns the user's own rules, without the constraints that keep the service with its data. */
    private Placement placement(DataUser user) {
        return Placement.of(planned(user))
                .retaining(constraint -> !constraint.key().contains(LocalVolumeSpec.gate(""))
                        && (user.hasOwnHost() || !DataUser.isPin(constraint.toString())));
    }

    /** Returns whether the services may remain on a host, even if that is drained or down for now. */
    boolean canStay(List<DataUser> users, Address host) {
        NodeView node = nodes.get(host);
        return node != null
                && !(plan.reachability(host).isLost() && !(plan.change(host) instanceof Change.Replace))
                && users.stream().allMatch(user -> placement(user).capacityOf(node) > 0);
    }

    /** Returns the hosts that could be given a task of each service. */
    List<Address> eligible(List<DataUser> users) {
        return nodes.entrySet().stream()
                .filter(node -> node.getValue().mayBe("active") && canStay(users, node.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether the plan can tell that a node meets the constraints, which it cannot for all that a new machine reports. */
    boolean isCertain(List<DataUser> users, Address host) {
        NodeView node = Objects.requireNonNull(nodes.get(host));
        return users.stream()
                .flatMap(user -> placement(user).constraints().stream())
                // Nearly every node runs Linux.
                .filter(constraint -> !constraint.key().equalsIgnoreCase("node.platform.os"))
                .allMatch(constraint -> constraint.mustMatch(node));
    }

    Optional<Address> best(List<DataUser> users, List<Address> candidates) throws InterruptedException {
        if (candidates.size() < 2) {
            return candidates.stream().findFirst();
        }
        Map<Address, List<Placement>> neighbors = neighbors(users);
        SortedMap<Address, Rank> ranks = new TreeMap<>();
        for (Address host : candidates) {
            if (isCertain(users, host)) {
                List<Placement> others = neighbors.getOrDefault(host, List.of());
                ranks.put(
                        host,
                        new Rank(
                                isFull(users, host, others),
                                lacksImage(users, host),
                                users.stream()
                                        .mapToLong(user -> missingSources(user, host))
                                        .sum(),
                                isOutOfService(host),
                                others.size()));
            }
        }
        return ranks.entrySet().stream()
                .min(Map.Entry.comparingByValue(Rank.BEST_FIRST))
                .map(Map.Entry::getKey);
    }

    private boolean isOutOfService(Address host) {
        return plan.change(host) instanceof Change.Replace
                || (plan.isStored(host.node())
                        && !NodeStanding.of(plan, host.node()).serves());
    }

    /** Returns the other services that run on each host, or that have no other choice. */
    private Map<Address, List<Placement>> neighbors(List<DataUser> users) {
        Map<Address, List<Placement>> neighbors = new HashMap<>();
        Map<Address, Address> tied = ties.hosts();
        Set<Address> others = new TreeSet<>(plan.desiredAddresses(Kinds.SERVICE));
        users.forEach(user -> others.remove(user.address()));
        for (Address service : others) {
            ServiceSpec spec = ServiceSpec.of(plan.spec(service).orElse(Entries.NONE));
            Placement placement = Placement.of(spec);
            List<Address> allowed = nodes.keySet().stream()
                    .filter(host -> placement.capacityOf(Objects.requireNonNull(nodes.get(host))) > 0)
                    .toList();
            List<Address> hosts = tied.containsKey(service)
                    ? List.of(tied.get(service))
                    : spec.mode().isGlobal() || allowed.size() == 1 ? allowed : ofTasks(service);
            if (spec.hasLastingTasks()) {
                hosts.forEach(host ->
                        neighbors.computeIfAbsent(host, _ -> new ArrayList<>()).add(placement));
            }
        }
        return neighbors;
    }

    private boolean isFull(List<DataUser> users, Address host, List<Placement> others) {
        TaskClaim held = others.stream().map(Placement::claim).reduce(TaskClaim.NONE, TaskClaim::plus);
        TaskClaim own = users.stream().map(user -> placement(user).claim()).reduce(TaskClaim.NONE, TaskClaim::plus);
        return own.sharesPortWith(held) || !own.fitsBeside(held, Objects.requireNonNull(nodes.get(host)));
    }

    /** An image without a digest may be in no registry, so a node that has it is the safer choice. */
    private boolean lacksImage(List<DataUser> users, Address host) throws InterruptedException {
        for (DataUser user : users) {
            Optional<String> image = planned(user).plainImage().filter(name -> !name.contains("@"));
            if (image.isPresent() && !hasImage(host, image.get())) {
                return true;
            }
        }
        return false;
    }

    private boolean hasImage(Address host, String image) throws InterruptedException {
        if (!plan.reachability(host).engineAnswers()) {
            return false;
        }
        try {
            return ImageView.find(HostEngines.reader(reads, host), new ImageName(image))
                    .isPresent();
        } catch (RemoteException e) {
            reads.warnNow(
                    CHECK_SKIPPED,
                    "image " + image + " was not looked for on " + host.label() + ": " + FailureMessage.of(e));
            return false;
        }
    }

    /** Returns the hosts that have all of a service's bind sources. */
    List<Address> withBindSources(DataUser user, List<Address> candidates) {
        return candidates.stream()
                .filter(host -> missingSources(user, host) == 0)
                .toList();
    }

    private long missingSources(DataUser user, Address host) {
        return MissingBindSources.countOn(plan, planned(user), host);
    }
}
