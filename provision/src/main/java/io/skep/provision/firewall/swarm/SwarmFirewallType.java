package io.skep.provision.firewall.swarm;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.Prefetching;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType.Heading;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.net.PublicAddresses;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.facts.KeyedLines;
import io.skep.provision.firewall.FirewallBlock;
import io.skep.provision.firewall.Members;
import io.skep.provision.firewall.ReleaseFirewall;
import io.skep.provision.firewall.RemoveFirewall;
import io.skep.provision.firewall.RuleService;
import io.skep.provision.firewall.SimulatedFirewall;
import io.skep.provision.resource.OnHostType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code swarm_firewall} resource type. {@code swarm_firewall.x} drops what non-members send to the swarm's ports on
 * {@code host.x}, unless both its source and its destination are private. It filters nothing else.
 */
public final class SwarmFirewallType extends OnHostType implements Prefetching {

    static final RuleService SERVICE = RuleService.SWARM_FIREWALL;
    static final String PORTS = "ports";

    private static final String STATE = "status";
    private static final Value ACTIVE = Values.text("active");

    /** Returns the resource for a node of the topology. */
    public static Resource resource(SortedMap<Address, Resource> resources, Resource node) {
        Address host = node.address().host();
        Entries spec = Entries.NONE
                .with(PORTS, FirewallBlock.swarmPorts(resources, node.address()))
                .with(STATE, ACTIVE);
        return new Resource(host.as(Kinds.SWARM_FIREWALL), spec, new TreeSet<>(Set.of(host)), node.location())
                .dependingOnOriginsOf(spec);
    }

    /** Returns whether a refresh has found the rules in force, now and after a reboot. */
    public static boolean protects(Observed firewall) {
        return firewall instanceof Observed.Present present
                && present.values().get(STATE).equals(ACTIVE)
                && SwarmFirewallOutputs.of(present.outputs()).member();
    }

    /** Returns the file of rules for a spec. */
    static String rules(Entries spec) {
        return Stream.concat(
                        Values.textsOf(spec, PORTS).stream().map(port -> port.replaceFirst("(.*)/(.*)", "port $2 $1")),
                        PublicAddresses.privateRanges().stream().map(range -> "private " + range.toCompressedString()))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    @Override
    public String kind() {
        return Kinds.SWARM_FIREWALL;
    }

    @Override
    public Heading heading() {
        return new Heading(50, "Firewalls", "swarm firewalls");
    }

    @Override
    public boolean isCopied(CopyContext copy) {
        return false;
    }

    @Override
    public Schema schema() {
        return Schema.EMPTY;
    }

    @Override
    public List<String> outputNames() {
        return List.of();
    }

    @Override
    public HostReads hostReads(ReadContext context, RefreshTarget target) {
        return HostReads.of(SERVICE.status());
    }

    @Override
    protected Observed read(ReadContext context, RefreshTarget target, Address host)
            throws RemoteException, InterruptedException {
        CommandResult result =
                context.prefetched(host, context.connectReadOnly(host)).query(SERVICE.status());
        KeyedLines status = KeyedLines.of(result.stdout().lines());
        SortedSet<String> members = Members.current(context, Set.of());
        if (result.isSuccess() && result.stdout().isEmpty()) {
            // Another attempt with the same members would cut the same node off, in every apply.
            return SwarmFirewallOutputs.of(target.outputs()).wasUndoneFor(members)
                    ? new Observed.Present(target.spec(), target.outputs())
                    : new Observed.Absent();
        }
        Optional<Entries> applied = Stream.concat(Stream.of(target.spec()), target.desired().stream())
                .filter(spec -> RuleService.hasFile(status, "rules", rules(spec)))
                .findFirst();
        Value summary = SERVICE.summarize(status, applied.isPresent(), members);
        String problem = summary.equals(ACTIVE)
                ? ""
                : SwarmFirewallOutputs.of(target.outputs()).problem();
        return new Observed.Present(
                applied.orElse(target.spec()).with(STATE, summary),
                new SwarmFirewallOutputs(true, problem, "").toEntries());
    }

    @Override
    protected Step configure(Address address, Entries spec) {
        return new ConfigureSwarmFirewall(address, spec, /* joins= */ false);
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return steps(create.address(), create.after(), context);
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return steps(update.address(), update.after(), context);
    }

    private List<Step> steps(Address address, Entries spec, PlanContext context) {
        Address node = address.node();
        boolean joins = context.observed(node) instanceof Observed.Absent
                || (context.change(node) instanceof Change.Create
                        && !(context.observed(node) instanceof Observed.Present))
                || context.change(address.host()) instanceof Change.Replace;
        return List.of(joins ? new ConfigureSwarmFirewall(address, spec, /* joins= */ true) : configure(address, spec));
    }

    @Override
    protected Step remove(Address address, Entries spec) {
        return new RemoveFirewall(address);
    }

    @Override
    protected List<Step> release(Address address) {
        return List.of(new ReleaseFirewall(address));
    }

    @Override
    public Optional<CommandResult> simulate(Command command, SortedMap<String, String> files) {
        return new SimulatedFirewall(SERVICE, files).respond(command);
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("configure-swarm-firewall", ConfigureSwarmFirewall.class);
    }
}
