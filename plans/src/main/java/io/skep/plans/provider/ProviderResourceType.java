package io.skep.plans.provider;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Directives.Import;
import io.skep.plans.core.model.Capabilities.Importing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Deciding.Decision;
import io.skep.plans.core.model.Deciding.Question;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;

/** Every type of {@code resource} block. skep cannot search for such an object, so it exists only as far as the state knows it. */
final class ProviderResourceType extends ProviderType implements Importing, Naming {
    @Override
    public String kind() {
        return Kinds.RESOURCE;
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        try {
            Optional<ProviderObject> stored = ProviderObject.in(target.outputs());
            if (stored.isEmpty()) {
                return new Observed.Absent();
            }
            // No block says which provider converts it, so it stays what it was.
            if (stored.get().movedFrom().isPresent() && target.desired().isEmpty()) {
                return present(target.outputs());
            }
            Address provider = target.desired()
                    .map(ProviderSpec::providerOf)
                    .orElse(stored.get().provider());
            ProviderSession session = ProviderSession.open(
                    context, provider, ProviderSession.refreshed(context, provider), target.address());
            Observed observed = read(context, session, session.upgrade(stored.get()), target);
            if (observed instanceof Observed.Present present
                    && StoredSecret.isIn(present.values())
                    && !context.service(Providers.class).canStoreSecrets()) {
                return new Observed.Unreachable(
                        "it now has sensitive values, and the state is not encrypted",
                        NextStep.of(encryptionRequired(target.address().toString())));
            }
            return observed;
        } catch (RemoteException | UserError e) {
            return unreachable(e);
        }
    }

    @Override
    public Optional<Observed> readForImport(ReadContext context, RefreshTarget target, String id)
            throws InterruptedException {
        try {
            Address provider = ProviderSpec.providerOf(target.spec());
            ProviderSession session = ProviderSession.open(
                    context, provider, ProviderSession.refreshed(context, provider), target.address());
            Reply stub = id.startsWith(Import.IDENTITY + "{")
                    ? session.client()
                            .importByIdentity(session.type(), parseIdentity(id))
                            .orThrow()
                    : session.client().importObject(session.type(), id).orThrow();
            return Optional.of(
                    stub.value() instanceof Nothing
                            ? new Observed.Absent()
                            : read(context, session, session.object(stub, false), target));
        } catch (RemoteException | UserError e) {
            return Optional.of(unreachable(e));
        }
    }

    private static Value parseIdentity(String id) {
        try {
            return JsonDecoder.decode(id.substring(Import.IDENTITY.length()));
        } catch (OperandException e) {
            throw new UserError("the identity is not valid JSON: " + e.detail(), e);
        }
    }

    /** Only a reply without errors can say that the object is gone (guarantee 10). */
    private static Observed read(
            ReadContext context, ProviderSession session, ProviderObject prior, RefreshTarget target)
            throws RemoteException, InterruptedException {
        Reply reply = session.client()
                .read(session.type(), prior.value(), prior.privateData(), prior.identity())
                .orThrow();
        reply.warnings().forEach(warnings(context, target.address()));
        return reply.value() instanceof Nothing
                ? new Observed.Absent()
                : present(session.object(reply, prior.tainted())
                        .toOutputs(session.view(target.spec()), target.outputs()));
    }

    @Override
    public Decision decide(ReadContext context, Question question) throws InterruptedException {
        try {
            return new ObjectPlanner(context, question).decide();
        } catch (RemoteException | UserError e) {
            return refuse(question, "Provider cannot plan the change", reason(e), NextStep.of(e));
        }
    }

    /** As in Terraform, a change between null and empty is no drift: older providers do not tell them apart. */
    @Override
    public List<Difference> drift(Entries storedOutputs, Entries observedOutputs) {
        if (!(storedOutputs.get(MOVED_FROM) instanceof Nothing)) {
            return List.of(); // The attributes of two types cannot be compared.
        }
        return ObjectView.differences(comparable(storedOutputs), comparable(observedOutputs), List.of()).stream()
                .filter(difference -> !(difference.before() instanceof Nothing
                        && difference.after().equals(Values.text(""))))
                .toList();
    }

    @Override
    public boolean isComputed(ReadContext context, ResourceState stored, String path) {
        String name = ObjectPlanner.attributeOf(path);
        return stored.spec().get(name) instanceof Nothing
                && context.observed(ProviderSpec.providerOf(stored.spec())) instanceof Observed.Present provider
                && ProviderSession.type(context.service(Providers.class), provider.values(), stored.address())
                        .block()
                        .part(name)
                        .filter(attribute -> attribute.is(Trait.COMPUTED))
                        .isPresent();
    }

    private static Entries comparable(Entries outputs) {
        return (Entries) ObjectView.withoutEmpty(ProviderObject.attributes(outputs));
    }

    @Override
    public Optional<String> coexistenceConflict(Address address, Entries before, Entries after) {
        return Optional.empty();
    }
}
