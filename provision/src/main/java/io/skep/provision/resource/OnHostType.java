package io.skep.provision.resource;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * A kind of resource that lives on one host, which can have any number of them. A subclass says only what happens on a host
 * that responds. This class handles a host that is absent, unreachable, replaced or leaving. Such a resource affects nothing
 * but its host, so a rehearsal copies it.
 */
public abstract class OnHostType implements ResourceType, OnHosts, Rehearsable {

    /** The field that names the host. */
    protected static final Attribute HOST = Attribute.required(
                    Kinds.HOST, new Type.Reference(Kinds.HOST), "The host that has the resource.")
            .replacing();

    /** Returns the host that the spec names in {@link #HOST}, or else the host whose block declares the resource. */
    public static Address hostOf(Address address, Entries spec) {
        return spec.get(HOST.name()) instanceof Value.Text(String name)
                ? Address.parseReference(Kinds.HOST, name)
                : address.host();
    }

    /** Returns the host on which to look for the resource. */
    protected Address hostToRead(ReadContext context, RefreshTarget target) {
        return hostOf(target.address(), target.spec());
    }

    /** Reads the resource from its host. */
    protected abstract Observed read(ReadContext context, RefreshTarget target, Address host)
            throws RemoteException, InterruptedException;

    /** Returns the step that creates or updates the resource. */
    protected abstract Step configure(Address address, Entries spec);

    /** Returns the step that removes the resource from a machine that remains. */
    protected abstract Step remove(Address address, Entries spec);

    /** Returns the steps for a resource that goes with its machine, or whose departing host does not respond. */
    protected List<Step> release(Address address) {
        return List.of();
    }

    /** Answers one of this kind's commands as a simulated host with these files would. Returns empty for any other. */
    public abstract Optional<CommandResult> simulate(Command command, SortedMap<String, String> files);

    @Override
    public final Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        Address host = hostToRead(context, target);
        return switch (context.observed(host)) {
            case Observed.Absent _ -> new Observed.Absent();
            case Observed.Unreachable unreachable -> unreachable;
            case Observed.Foreign(String reason, var _) ->
                new Observed.Unreachable(host + " is not managed by this topology: " + reason);
            case Observed.Present _ -> {
                try {
                    yield read(context, target, host);
                } catch (RemoteException | UserError failure) {
                    yield new Observed.Unreachable(String.valueOf(failure.getMessage()));
                }
            }
        };
    }

    @Override
    public Set<Address> hosts(Address address, Entries spec) {
        return Set.of(hostOf(address, spec));
    }

    @Override
    public final Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(dependency.equals(hostOf(resource.address(), resource.spec())));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(configure(create.address(), create.after()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(configure(update.address(), update.after()));
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        Address address = delete.address();
        Address host = hostOf(address, delete.before());
        boolean hostLeaves = context.change(host).destroys();
        boolean lost = hostLeaves && context.observed(address) instanceof Observed.Unreachable;
        return hostRemains(context, host) && !lost ? List.of(remove(address, delete.before())) : release(address);
    }

    /** Returns whether the machine still exists after the plan, even if the topology no longer has it. */
    public static boolean hostRemains(PlanContext context, Address host) {
        return switch (context.change(host)) {
            case Change.Delete delete -> HostOutputs.of(delete.before()).isGeneric();
            case Change.Replace replace -> HostOutputs.of(replace.before()).isGeneric();
            case Change.NoOp _, Change.Create _, Change.Update _, Change.Forget _ -> true;
        };
    }
}
