package io.skep.provision.firewall;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.Prefetching;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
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
import io.skep.provision.resource.OnHostType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The {@code firewall} resource type. {@code firewall.x} is the nftables table on {@code host.x}. */
public final class FirewallType extends OnHostType implements Prefetching {

    /** The resource kind, as it appears in addresses. */
    public static final String KIND = Kinds.FIREWALL;

    static final String NOT_LOADED = "not loaded";
    static final String RULES_DIFFER = "rules differ";

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Heading heading() {
        return new Heading(50, "Firewalls", "firewalls");
    }

    @Override
    public boolean isCopied(CopyContext copy) {
        copy.note("Firewalls are left out, because their addresses do not apply to the copy.");
        return false;
    }

    @Override
    public Schema schema() {
        return FirewallBlock.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of(FirewallBlock.MEMBER);
    }

    /**
     * Returns a firewall's outputs.
     *
     * @param member whether its host is in the swarm, so that the firewall must be updated when
     *     members join or leave
     */
    static Entries outputs(boolean member) {
        return Entries.NONE.with(FirewallBlock.MEMBER, Values.bool(member));
    }

    @Override
    public HostReads hostReads(ReadContext context, RefreshTarget target) {
        return HostReads.of(FirewallStatus.COMMAND);
    }

    @Override
    protected Observed read(ReadContext context, RefreshTarget target, Address host)
            throws RemoteException, InterruptedException {
        FirewallStatus status = FirewallStatus.read(
                context.prefetched(host, context.connectReadOnly(host)), host, context.outputs(host));
        return status.has("installed") ? observe(context, target, status) : new Observed.Absent();
    }

    /**
     * Observes the firewall without parsing its rules. Instead, it renders the stored spec and then the desired spec,
     * and reports the first one that matches the host's file.
     */
    private static Observed observe(ReadContext context, RefreshTarget target, FirewallStatus status) {
        Entries stored = target.spec();
        Optional<Entries> applied = Stream.concat(Stream.of(stored), target.desired().stream())
                .filter(spec ->
                        RuleService.hasFile(status.lines(), "rules", Ruleset.render(FirewallSpec.of(spec), status)))
                .findFirst();
        Entries values = applied.orElse(stored);
        boolean member = FirewallSpec.of(values).member();
        SortedSet<String> members = member ? Members.recorded(context, Set.of()) : new TreeSet<>();
        Value summary = status.has("loaded")
                ? RuleService.FIREWALL.summarize(status.lines(), applied.isPresent(), members)
                : Values.text(NOT_LOADED);
        return new Observed.Present(values.with(FirewallBlock.STATUS, summary), outputs(member));
    }

    @Override
    protected Step configure(Address address, Entries spec) {
        return new ConfigureFirewall(address, spec);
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
        return new SimulatedFirewall(RuleService.FIREWALL, files).respond(command);
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of(
                "configure-firewall", ConfigureFirewall.class,
                "remove-firewall", RemoveFirewall.class,
                "release-firewall", ReleaseFirewall.class);
    }
}
