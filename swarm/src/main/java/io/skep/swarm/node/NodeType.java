package io.skep.swarm.node;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.drain.ActivateNode;
import io.skep.swarm.node.drain.CheckUpgraded;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.drain.DrainManually;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.node.drain.SnapshotServices;
import io.skep.swarm.node.membership.ApplyNodeSettings;
import io.skep.swarm.node.membership.AwaitNode;
import io.skep.swarm.node.membership.CheckQuorum;
import io.skep.swarm.node.membership.CheckUnlockKey;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.IdentifyNode;
import io.skep.swarm.node.membership.JoinNode;
import io.skep.swarm.node.membership.LeaveSwarm;
import io.skep.swarm.node.membership.PromoteNode;
import io.skep.swarm.node.membership.RemoveBrokenJoin;
import io.skep.swarm.node.membership.RemoveNode;
import io.skep.swarm.node.membership.RenewAddresses;
import io.skep.swarm.node.membership.RotateJoinTokens;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.node.model.EngineOutage;
import io.skep.swarm.node.model.NodeDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The {@code node} resource type. {@code node.X} is the swarm membership of {@code host.X}, and is identified by its
 * node ID.
 */
public final class NodeType implements ResourceType {


    /** The schema of a host's {@code swarm} block. */
    public static final Schema BLOCK = Schema.of(
            required("role", new Type.OneOf(List.of(NodeDocument.MANAGER, "worker")), "Manager or worker."),
            defaulted(
                    "labels",
                    new Type.MapOf(new Type.Text(), true),
                    Entries.NONE,
                    "Labels of the node, for constraints."),
            defaulted(
                    "availability",
                    new Type.OneOf(List.of("active", "pause", "drain")),
                    Values.text("active"),
                    "Whether the scheduler may place tasks on the node."),
            optional(
                            "advertise_addr",
                            new Type.Text(),
                            "The address that other nodes connect to: an IP address, or an interface or subnet (CIDR) of the host.")
                    .replacing(),
            optional(
                            "listen_addr",
                            new Type.Text(),
                            "The address on which a manager listens: like advertise_addr, with a port, such as eth1:2377.")
                    .replacing(),
            optional(
                    NodeDocument.EXCLUSIVE,
                    new Type.Bool(),
                    "Whether to remove node labels that the topology does not set."),
            optional("data_path_addr", new Type.Text(), "The address for overlay traffic, given like advertise_addr.")
                    .replacing());

    private static final Schema SCHEMA = Schema.of(
                    defaulted(
                                    NodeDocument.JOINED,
                                    new Type.Bool(),
                                    Values.bool(true),
                                    "Whether the host and the swarm agree that it is this node.")
                            .replacing(),
                    optional(NodeDocument.LOCKED, new Type.Bool(), "Whether the manager is locked."),
                    optional(
                            NodeDocument.FORMER_ADDRESS,
                            new Type.Text(),
                            "An address that the node still advertises but no longer has."),
                    optional(
                            NodeDocument.OTHER_LABELS,
                            new Type.ListOf(new Type.Text(), false),
                            "Labels on the node that the topology does not set."))
            .withAttributes(BLOCK.attributes());

    private final Function<Address, List<Step>> engineChecks;

    /**
     * Creates the type.
     *
     * @param engineChecks the steps that prove that a node's engine works after a reboot; another module defines them
     */
    public NodeType(Function<Address, List<Step>> engineChecks) {
        this.engineChecks = engineChecks;
    }

    /**
     * Returns the node resource that a host's {@code swarm} block declares.
     *
     * @param host the address of kind {@code host}
     * @param body the body of the block, which conforms to {@link #BLOCK}
     * @param place the block's source location, such as {@code main.hcl:12:3}
     */
    public static Resource resource(Address host, Entries body, String place) {
        TreeSet<Address> needs = new TreeSet<>(List.of(host, host.as("engine"), Cluster.ADDRESS));
        Entries spec = body.with(NodeDocument.JOINED, Values.bool(true));
        if (Values.boolOf(body, NodeDocument.EXCLUSIVE).orElse(false)) {
            spec = spec.with(NodeDocument.OTHER_LABELS, Values.texts(List.of()));
        }
        return new Resource(host.as("node"), spec, needs, place);
    }

    /**
     * Returns the node with the added requirement that a manager is unlocked. Used when the topology manages the
     * swarm's autolock setting.
     */
    public static Resource unlocked(Resource node) {
        return manager(node.spec())
                ? new Resource(
                        node.address(),
                        node.spec().with(NodeDocument.LOCKED, Values.bool(false)),
                        node.needs(),
                        node.place())
                : node;
    }

    @Override
    public String kind() {
        return "node";
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return List.of("node_id", "role", "address", "hostname");
    }

    @Override
    public Observed look(ReadContext window, RefreshTarget target) throws InterruptedException {
        return NodeRefresher.look(window, target);
    }

    /** Imports a node of a manually created swarm, provided that its ID or host name is the one that the user gave. */
    @Override
    public Optional<Observed> adopt(ReadContext window, RefreshTarget target, String id) throws InterruptedException {
        Observed seen = look(window, target);
        return Optional.of(
                seen instanceof Observed.Present(Entries _, Entries outputs) && !NodeDocument.called(outputs, id)
                        ? new Observed.Foreign(
                                "the host's node ID is " + NodeDocument.id(outputs).orElse("?"))
                        : seen);
    }

    /**
     * Updates the node whenever its engine has an {@link EngineOutage}. With autolock enabled, any other engine change
     * also updates a manager, because it may lock it.
     */
    @Override
    public List<Difference> following(Entries wanted, Change need) {
        boolean changed = need.address().kind().equals(EngineOutage.ENGINE)
                && (need instanceof Change.Update || need instanceof Change.Replace);
        Optional<String> outage = EngineOutage.of(need);
        if (outage.isEmpty() && !(changed && NodeDocument.mayBeLocked(wanted))) {
            return List.of();
        }
        String address = need.address().toString();
        return List.of(new Difference(
                need.address().kind(),
                Values.text(address),
                Values.text(address + ", " + outage.orElse("changed")),
                false));
    }

    /**
     * Returns false for an update of the swarm's settings. An existing swarm accepts nodes regardless of its settings,
     * and that update waits for the managers' engines, which may in turn wait for a node.
     */
    @Override
    public boolean waitsFor(Change need) {
        return !(need instanceof Change.Update && need.address().equals(Cluster.ADDRESS));
    }

    @Override
    public List<Step> before(Change.Update change, Change need, PlanContext planned) {
        return new NodeUpdate(change, planned).before(need);
    }

    @Override
    public List<Step> steps(Change change, PlanContext planned) {
        return switch (change) {
            case Change.Create(Address address, Entries after, boolean _) ->
                new NodeJoin(address, after, planned).steps();
            case Change.Update update -> new NodeUpdate(update, planned).steps(engineChecks.apply(update.address()));
            case Change.Replace replace -> {
                List<Step> steps = new ArrayList<>(removed(replace.address(), replace.before(), planned));
                steps.addAll(new NodeJoin(replace.address(), replace.after(), planned).anew());
                yield steps;
            }
            case Change.Delete(Address address, Entries before, String _) ->
                planned.seen(address) instanceof Observed.Absent(String left) && !left.isEmpty()
                        ? List.of(new RemoveBrokenJoin(address))
                        : removed(address, before, planned);
            case Change.Forget _, Change.NoOp _ -> List.of();
        };
    }

    private static List<Step> removed(Address address, Entries before, PlanContext planned) {
        String swarm = anyManagerWanted(planned) ? DemoteNode.SWARM_STAYS : DemoteNode.SWARM_ENDS;
        List<Step> steps = new ArrayList<>();
        if (manager(before)) {
            steps.add(new DemoteNode(address, swarm));
        }
        steps.add(new DrainNode(address));
        steps.add(new LeaveSwarm(address, swarm));
        steps.add(new RemoveNode(address));
        return steps;
    }

    /** Returns whether the topology declares any manager. If it does not, this plan dissolves the swarm. */
    public static boolean anyManagerWanted(PlanContext planned) {
        return planned.wanted("node").stream()
                .anyMatch(node -> planned.spec(node).filter(NodeType::manager).isPresent());
    }

    static boolean manager(Entries spec) {
        return Values.textOf(spec, "role").filter(NodeDocument.MANAGER::equals).isPresent();
    }

    @Override
    public Map<String, Class<? extends Step>> acts() {
        return Map.ofEntries(
                Map.entry("CheckUnlockKey", CheckUnlockKey.class),
                Map.entry("UnlockNode", UnlockNode.class),
                Map.entry("RotateJoinTokens", RotateJoinTokens.class),
                Map.entry("JoinNode", JoinNode.class),
                Map.entry("RemoveBrokenJoin", RemoveBrokenJoin.class),
                Map.entry("ApplyNodeSettings", ApplyNodeSettings.class),
                Map.entry("PromoteNode", PromoteNode.class),
                Map.entry("DemoteNode", DemoteNode.class),
                Map.entry("DrainNode", DrainNode.class),
                Map.entry("NoteServices", SnapshotServices.class),
                Map.entry("MakeWay", DrainForUpgrade.class),
                Map.entry("CheckUpgraded", CheckUpgraded.class),
                Map.entry("SpareNode", CheckQuorum.class),
                Map.entry("AwaitNode", AwaitNode.class),
                Map.entry("VacateNode", DrainManually.class),
                Map.entry("ActivateNode", ActivateNode.class),
                Map.entry("LeaveSwarm", LeaveSwarm.class),
                Map.entry("RecogniseNode", IdentifyNode.class),
                Map.entry("RemoveNode", RemoveNode.class),
                Map.entry("RenewAddresses", RenewAddresses.class));
    }
}
