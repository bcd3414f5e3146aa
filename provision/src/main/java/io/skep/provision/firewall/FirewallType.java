package io.skep.provision.firewall;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineSteps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The {@code firewall} resource type. {@code firewall.x} is the nftables table on {@code host.x}. */
public final class FirewallType implements ResourceType {

    /** The resource kind, as it appears in addresses. */
    public static final String KIND = Kinds.FIREWALL;

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Schema schema() {
        return FirewallBlock.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of(FirewallBlock.MEMBER);
    }

    /** Returns the outputs, which say whether the firewall must be told about changes of membership. */
    static Entries outputs(boolean member) {
        return Entries.NONE.with(FirewallBlock.MEMBER, Values.bool(member));
    }

    static boolean isMember(Entries specOrOutputs) {
        return Values.boolOf(specOrOutputs, FirewallBlock.MEMBER).orElse(false);
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        Address host = target.address().host();
        return switch (context.observed(host)) {
            case Observed.Absent _ -> new Observed.Absent();
            case Observed.Unreachable unreachable -> unreachable;
            case Observed.Foreign(String reason, var _) ->
                new Observed.Unreachable(host + " is not managed by this topology: " + reason);
            case Observed.Present _ -> {
                try {
                    FirewallStatus status =
                            FirewallStatus.read(context.connectReadOnly(host), host, context.outputs(host));
                    yield status.has("installed") ? observe(context, target, status) : new Observed.Absent();
                } catch (RemoteException | UserError failure) {
                    yield new Observed.Unreachable(String.valueOf(failure.getMessage()));
                }
            }
        };
    }

    /** Rules are not parsed back. The values are those of the spec that renders the host's file. */
    private static Observed observe(ReadContext context, RefreshTarget target, FirewallStatus status) {
        Entries stored = target.spec();
        Optional<Entries> applied = Stream.concat(Stream.of(stored), target.desired().stream())
                .filter(spec -> status.hasFile("rules", FirewallScripts.file(Ruleset.render(spec, status))))
                .findFirst();
        Entries values = applied.orElse(stored);
        SortedSet<String> members = isMember(values) ? Members.recorded(context, Set.of()) : new TreeSet<>();
        Value summary;
        if (!status.has("loaded")) {
            summary = Values.text("not loaded");
        } else if (!status.hasFile("control", FirewallScripts.CONTROL)) {
            summary = Values.text("outdated");
        } else if (applied.isEmpty() || !status.has("intact")) {
            summary = Values.text("rules differ");
        } else if (!status.hasFile("members", FirewallScripts.file(Ruleset.members(members)))) {
            summary = Values.text("members differ");
        } else {
            summary = status.has("enabled") ? FirewallBlock.ACTIVE : Values.text("disabled at boot");
        }
        return new Observed.Present(values.with(FirewallBlock.STATUS, summary), outputs(isMember(values)));
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(dependency.equals(resource.address().host()));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(new ConfigureFirewall(create.address(), create.after()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(new ConfigureFirewall(update.address(), update.after()));
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return List.of(removal(delete.address(), context));
    }

    private static Step removal(Address address, PlanContext context) {
        Address host = address.host();
        boolean hostLeaves =
                context.change(host) instanceof Change.Delete || context.change(host) instanceof Change.Replace;
        boolean lost = hostLeaves && context.observed(address) instanceof Observed.Unreachable;
        return EngineSteps.hostRemains(context, host) && !lost
                ? new RemoveFirewall(address)
                : new ReleaseFirewall(address);
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of(
                "configure-firewall", ConfigureFirewall.class,
                "remove-firewall", RemoveFirewall.class,
                "release-firewall", ReleaseFirewall.class);
    }
}
