package io.skep.drivers.host.login;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The {@code login} resource type: that one host accepts none of skep's retired SSH keys. It is a resource of its own so that a silent
 * host defers only its own part of a rotation.
 */
public final class LoginType implements ResourceType, Diffing, OnHosts, Rehearsable {
    public static final String KIND = "login";

    private static final String OLD_KEYS = "old_keys";
    private static final Value REVOKED = Values.text("revoked");
    private static final Value ACCEPTED = Values.text("accepted");

    static Resource resource(Resource host, Resource keys) {
        return new Resource(
                host.address().as(KIND),
                keys.spec().with(OLD_KEYS, REVOKED),
                new TreeSet<>(Set.of(host.address(), keys.address())),
                host.location());
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Heading heading() {
        return new Heading(45, "Logins", "logins");
    }

    /** The copy's hosts have keys of their own. */
    @Override
    public boolean isCopied(CopyContext copy) {
        return false;
    }

    @Override
    public Schema schema() {
        return Schema.of(
                SshKeysType.ROTATION_FIELD,
                Attribute.optional(OLD_KEYS, new Type.Text(), "Whether the host accepts a retired key."));
    }

    @Override
    public List<String> outputNames() {
        return List.of();
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        Address host = target.address().host();
        if (target.stored().isEmpty() || context.observed(host) instanceof Observed.Absent) {
            return new Observed.Absent();
        }
        LoginScript script = LoginScript.of(context, context.outputs(host));
        try {
            boolean accepts = !script.retired().isEmpty()
                    && context.observed(host) instanceof Observed.Present
                    && !context.reachability(host).isStopped()
                    && script.findsRetiredKey(context.connectReadOnly(host));
            return new Observed.Present(target.spec().with(OLD_KEYS, accepts ? ACCEPTED : REVOKED), target.outputs());
        } catch (RemoteException e) {
            return new Observed.Unreachable(String.valueOf(e.getMessage()));
        }
    }

    /** A rotation that is resumed or forced with {@code -replace} leaves the spec as it is. */
    @Override
    public List<Difference> inducedDifferences(Entries desired, Change dependency) {
        return dependency.address().equals(SshKeysType.ADDRESS) && dependency.builds()
                ? List.of(new Difference(OLD_KEYS, ACCEPTED, REVOKED, /* forcesReplacement= */ false))
                : List.of();
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(dependency.is(Kinds.HOST));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(new SwitchLoginKey(create.address()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(new SwitchLoginKey(update.address()));
    }

    /** Removing the field must not leave a rotation half done. */
    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return hostStays(delete.address(), context)
                        && context.observed(delete.address()) instanceof Observed.Present present
                        && present.values().get(OLD_KEYS).equals(ACCEPTED)
                ? List.of(new SwitchLoginKey(delete.address()))
                : List.of();
    }

    private static boolean hostStays(Address login, PlanContext context) {
        Change host = context.change(login.host());
        return host instanceof Change.NoOp || host instanceof Change.Update;
    }

    @Override
    public boolean holdsBack(Change deferred, boolean onSameHost, PlanContext context) {
        return false;
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("switch-login-key", SwitchLoginKey.class);
    }
}
