package io.skep.plans.provider;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Deciding.Decision;
import io.skep.plans.core.model.Deciding.Question;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.object.ProposedValues;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;

/** A {@code data} block. The refresh reads it, unless it must wait for a change: then the plan has a step that does. */
final class DataSourceType extends ProviderType {
    @Override
    public String kind() {
        return Kinds.DATA;
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        if (target.desired().isEmpty()) {
            return present(target.outputs());
        }
        Entries spec = target.desired().get();
        if (OpaqueValues.containsUnknown(spec)) {
            return new Observed.Absent();
        }
        try {
            Address provider = ProviderSpec.providerOf(spec);
            ProviderSession session = ProviderSession.open(
                    context, provider, ProviderSession.refreshed(context, provider), target.address());
            return present(session.readData(
                    spec,
                    ProviderSession.config(session.type(), spec),
                    target.outputs(),
                    warnings(context, target.address())));
        } catch (RemoteException | UserError e) {
            return unreachable(e);
        }
    }

    @Override
    public Decision decide(ReadContext context, Question question) throws InterruptedException {
        Address address = question.address();
        if (question.declared().isEmpty()) {
            return Decision.of(new Change.NoOp(address), List.of());
        }
        Providers providers = context.service(Providers.class);
        Entries providerSpec = question.specOf(ProviderSpec.providerOf(question.spec()));
        TypeSchema type = ProviderSession.type(providers, providerSpec, address);
        ObjectView view = new ObjectView(type.block(), List.of(question.spec()));
        boolean waits = question.dependencyChanges() || OpaqueValues.containsUnknown(question.spec());
        if (!waits && question.observed() instanceof Observed.Unreachable unreachable) {
            return refuse(question, "Cannot read data source", unreachable.reason(), unreachable.nextSteps());
        }
        Optional<Entries> read = waits
                ? Optional.empty()
                : question.observed() instanceof Observed.Present present
                        ? Optional.of(present.outputs())
                        : readAsPlanned(context, question, providerSpec);
        boolean deferred = read.isEmpty();
        Value object = read.isPresent()
                ? ProviderObject.in(read.get()).map(ProviderObject::value).orElse(Entries.NONE)
                : ProposedValues.assume(type.block(), ProviderSession.config(type, question.spec()));
        if (view.needsEncryption(object) && !providers.canStoreSecrets()) {
            return refuseUnencrypted(question);
        }
        return deferred
                ? new Decision(
                        new Change.Create(address, view.shown(object), false),
                        plannedOutputs(view, object),
                        List.of(new ReadData(address, question.spec(), providerSpec)),
                        List.of())
                : new Decision(new Change.NoOp(address), read.orElseThrow(), List.of(), List.of());
    }

    /** Reads with the arguments that the plan gives. If that fails, the changes that come first may be what it lacks. */
    private static Optional<Entries> readAsPlanned(ReadContext context, Question question, Entries providerSpec)
            throws InterruptedException {
        try {
            ProviderSession session = ProviderSession.open(
                    context, ProviderSpec.providerOf(question.spec()), providerSpec, question.address());
            return Optional.of(session.readData(
                    question.spec(),
                    ProviderSession.config(session.type(), question.spec()),
                    context.outputs(question.address()),
                    warnings(context, question.address())));
        } catch (RemoteException | UserError e) {
            return Optional.empty(); // The step that reads it during apply reports the failure.
        }
    }
}
