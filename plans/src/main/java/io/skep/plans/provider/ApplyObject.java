package io.skep.plans.provider;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.PartialResultException;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.ProvidedMachine;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.object.ConfigValues;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.object.ProposedValues;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.ProviderWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates or updates the object of a Terraform provider's resource. The provider first plans again, now that all values
 * are known. The step fails without changing anything if that plan differs from the reviewed one. Unlike other steps,
 * this step is not idempotent, so none of its errors is retryable.
 *
 * @param creates true to create the object, false to update it
 * @param provider the spec of the provider configuration
 * @param ignored the paths of {@code ignore_changes}
 * @param planned the object as the reviewed plan showed it, wrapped as a {@link StoredSecret}
 */
record ApplyObject(
        Address address, boolean creates, Entries spec, Entries provider, List<List<String>> ignored, Value planned)
        implements Step {
    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return (creates ? "Create " : "Update ") + address;
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        List<Effect> effects = new ArrayList<>();
        if (!creates) {
            effects.add(new Effect.UpdatesProviderObject(address));
        }
        ProvidedMachine machine = context.providedMachines().get(address);
        if (machine != null && machine.restartedBy().contains(address)) {
            effects.add(new Effect.RestartsMachine(machine.host(), /* certain= */ false));
        }
        return effects;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        ProviderSession session =
                ProviderSession.open(context, ProviderSpec.providerOf(spec), context.resolve(provider), address);
        ValueSchema schema = session.type().block();
        Entries earlier = context.outputs(address);
        Optional<ProviderObject> existing = creates
                ? Optional.empty()
                : Optional.of(session.upgrade(ProviderObject.in(earlier).orElseThrow()));
        Value prior = existing.map(ProviderObject::value).orElse(Value.NOTHING);
        Value declared = ProviderSession.config(session.type(), context.resolve(spec));
        session.client().validate(session.type(), /* data= */ false, declared).orThrow();
        Value config = ConfigValues.ignoring(schema, declared, prior, ignored);
        // Plan again, and compare the result with the reviewed plan.
        Reply again = session.plan(
                prior,
                declared,
                ignored,
                existing.map(ProviderObject::privateData).orElse(""),
                existing.map(ProviderObject::identity).orElse(Value.NOTHING));
        Optional<String> departure = ProposedValues.deviation(
                        schema, StoredSecret.content(planned), again.value(), /* path= */ "")
                .map(path -> "another value for " + path)
                .or(() -> ProposedValues.forcingReplacement(schema, prior, again).stream()
                        .filter(_ -> !creates)
                        .findFirst()
                        .map(path -> "a replacement because of " + path));
        if (departure.isPresent()) {
            throw new UserError(
                    session.writer() + " now plans " + departure.get() + ", which the reviewed plan did not show. "
                            + address + " was not changed.",
                    NextStep.skep("apply"));
        }
        ObjectView view = session.view(context.resolveDeferred(spec));
        if (again.value().equals(prior)) {
            return existing.orElseThrow().toOutputs(view, earlier);
        }
        Reply result = session.client().apply(context, session.type(), prior, again, config);
        result.warnings().forEach(warning -> context.warnNow(ProviderWarnings.PROVIDER_WARNING, warning));
        // The provider returned no object, so there is nothing to store.
        if (!(result.value() instanceof Entries)) {
            // A provider that cancels its request does not know whether the server has acted on it.
            if (creates && session.client().wasStopped()) {
                throw RemoteException.outcomeUnknown(session.writer() + " was stopped before it returned the object: "
                        + String.join("; ", result.errors()));
            }
            result.orThrow();
            throw RemoteException.outcomeUnknown(
                    session.writer() + " reported success but returned no object, which is a bug in the provider");
        }
        // The provider returned an object. From here on, the object is stored even if the step fails.
        List<String> errors = new ArrayList<>(result.errors());
        if (errors.isEmpty() && !result.legacy()) {
            ProposedValues.deviation(schema, again.value(), result.value(), /* path= */ "")
                    .ifPresent(path -> errors.add(session.writer() + " applied another value for " + path
                            + " than it planned, which is a bug in the provider"));
        }
        // A provider built on an older SDK may return a value for a sensitive attribute that it planned as empty. If
        // the state is not encrypted, store the object without that value.
        Value storable = context.service(Providers.class).canStoreSecrets()
                ? result.value()
                : ObjectView.withoutSensitive(schema, result.value());
        Entries outputs = session.object(result.withValue(storable), creates && !errors.isEmpty())
                .toOutputs(view, creates ? ProviderObject.createdBy(context.stepId(), earlier) : earlier);
        if (!storable.equals(result.value())) {
            errors.add(session.writer()
                    + " returned a sensitive value that it did not plan, and the state is not encrypted, so " + address
                    + " is stored without that value");
            throw new PartialResultException(String.join("; ", errors), outputs)
                    .advising(NextStep.of(ProviderType.encryptionRequired(address.toString())));
        }
        if (!errors.isEmpty()) {
            throw new PartialResultException(String.join("; ", errors), outputs);
        }
        return outputs;
    }
}
