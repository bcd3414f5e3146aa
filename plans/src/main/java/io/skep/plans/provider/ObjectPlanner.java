package io.skep.plans.provider;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Deciding.Decision;
import io.skep.plans.core.model.Deciding.Question;
import io.skep.plans.core.model.Lifecycle.SkipDestroy;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.object.ProposedValues;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.warning.ProviderWarnings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Asks a provider what one resource needs, and turns the answers into a change. Changes nothing. */
final class ObjectPlanner {
    private final ReadContext context;
    private final Question question;
    private final Address address;
    private final Set<String> warnings = new LinkedHashSet<>();

    ObjectPlanner(ReadContext context, Question question) {
        this.context = context;
        this.question = question;
        this.address = question.address();
    }

    Decision decide() throws RemoteException, InterruptedException {
        if (question.declared().isEmpty()) {
            return planRemoval();
        }
        if (question.observed() instanceof Observed.Unreachable unreachable) {
            return ProviderType.refuse(
                    question, "Resource is unreachable", unreachable.reason(), unreachable.nextSteps());
        }
        if (mayBeOrphan() && !question.requested().equals(Optional.of(Change.Cause.REQUESTED))) {
            return ProviderType.refuse(
                    question,
                    "Possible orphan",
                    "an earlier apply was interrupted while the provider created it, so it may exist without skep knowing its ID",
                    List.of(NextStep.manual("Look for the object. If it exists, run `skep state rm "
                            + Command.quote(address.toString()) + "`, then `skep import "
                            + Command.quote(address.toString()) + " ID`. If it does not, apply with "
                            + Command.quote("-replace=" + address) + ".")));
        }
        Address provider = ProviderSpec.providerOf(question.spec());
        Entries providerSpec = question.specOf(provider);
        Optional<ProviderObject> existing = observedObject();
        if (!ProviderSpec.of(providerSpec).isKnown()) {
            return planWithoutProvider(provider, providerSpec, existing.isPresent());
        }
        ProviderSession session = ProviderSession.open(context, provider, providerSpec, address);
        Value config = ProviderSession.config(session.type(), question.spec());
        // Validation is skipped only for an existing, settled object if the same provider has already accepted the same
        // configuration.
        if (existing.isEmpty()
                || question.stored()
                        .filter(stored -> !stored.isPending() && stored.spec().equals(question.spec()))
                        .flatMap(stored -> ProviderObject.in(stored.outputs()))
                        .filter(stored -> stored.writer().equals(session.writer()))
                        .isEmpty()) {
            note(session.client()
                    .validate(session.type(), /* data= */ false, config)
                    .orThrow());
        }
        if (existing.isPresent()) {
            return planExisting(session, providerSpec, session.upgrade(existing.get()), config);
        }
        ObjectView view = session.view(question.spec());
        Value planned = note(session.planCreate(config, /* privateData= */ "")).value();
        return decision(
                new Change.Create(address, view.shown(planned), /* resumed= */ false), view, planned, providerSpec);
    }

    private boolean mayBeOrphan() {
        return question.stored().filter(ResourceState::mayBeOrphan).isPresent();
    }

    private Optional<ProviderObject> observedObject() {
        return question.observed() instanceof Observed.Present present
                ? ProviderObject.in(present.outputs())
                : Optional.empty();
    }

    /**
     * Plans a resource while its provider's configuration is unknown. A missing object must be created whatever the
     * provider says, so that create is planned. An existing object is refused, because only the provider can say what
     * must change.
     */
    private Decision planWithoutProvider(Address provider, Entries providerSpec, boolean exists) {
        if (exists) {
            return ProviderType.refuse(
                    question,
                    "Provider configuration not known",
                    provider + " depends on " + OpaqueValues.describeUnknown(providerSpec)
                            + ", which this plan changes, so the provider cannot say what this resource needs",
                    List.of(
                            NextStep.skep(
                                    "apply",
                                    OpaqueValues.origins(List.of(providerSpec)).stream()
                                            .map(origin -> "-target=" + origin.resource())
                                            .distinct()
                                            .toList()),
                            NextStep.skep("apply")));
        }
        TypeSchema type = ProviderSession.type(context.service(Providers.class), providerSpec, address);
        ObjectView view = new ObjectView(type.block(), List.of(question.spec()));
        Value assumed = ProposedValues.assume(type.block(), ProviderSession.config(type, question.spec()));
        Decision decision = decision(
                new Change.Create(address, view.shown(assumed), /* resumed= */ false), view, assumed, providerSpec);
        // The provider may still add defaults, so neither dependents nor the step rely on these values.
        return new Decision(
                decision.change(),
                Entries.NONE,
                List.of(new ApplyObject(
                        address,
                        /* creates= */ true,
                        question.spec(),
                        providerSpec,
                        List.of(),
                        StoredSecret.of(OpaqueValues.UNKNOWN))),
                decision.diagnostics());
    }

    private Decision planExisting(ProviderSession session, Entries providerSpec, ProviderObject prior, Value config)
            throws RemoteException, InterruptedException {
        ValueSchema schema = session.type().block();
        ObjectView view = session.view(
                        question.spec(),
                        question.stored().map(ResourceState::spec).orElse(Entries.NONE))
                .after(question.observed().outputsOrNone());
        Entries before = view.of(prior.value());
        Reply update = prior.tainted()
                ? Reply.of(prior.value())
                : note(session.plan(prior.value(), config, ignoredPaths(), prior.privateData(), prior.identity()));
        List<String> forcing = ProposedValues.forcingReplacement(schema, prior.value(), update);
        // The cause of a replacement, or empty if there is none. A failed creation comes first, then the attributes
        // that force a replacement, and then -replace or a trigger.
        Optional<Change.Cause> cause = prior.tainted()
                ? Optional.of(Change.Cause.TAINTED)
                : forcing.isEmpty() ? question.requested() : Optional.of(Change.Cause.DIFFERENCES);
        if (cause.isEmpty()) {
            // Even without differences, an update is planned in two cases: to complete a change that was interrupted,
            // and to store an object that was moved from another type and that no refresh has converted.
            Change change = update.value().equals(prior.value())
                            && observedObject()
                                    .flatMap(ProviderObject::movedFrom)
                                    .isEmpty()
                            && question.stored()
                                    .filter(ResourceState::isPending)
                                    .isEmpty()
                    ? new Change.NoOp(address)
                    : new Change.Update(
                            address,
                            view.shown(prior.value()),
                            view.shown(update.value()),
                            ObjectView.differences(before, view.of(update.value()), List.of()));
            return decision(change, view, update.value(), providerSpec);
        }
        Optional<String> host = hostThatDestroysVolume(forcing);
        if (host.isPresent()) {
            return refuseToDestroyVolume(host.get(), forcing, before);
        }
        // The reply to the update still holds the old object's computed values, so the provider plans the replacement
        // again as a create.
        Value planned = note(session.planCreate(config, update.privateData())).value();
        return decision(
                new Change.Replace(
                        address,
                        SkipDestroy.set(view.shown(prior.value()), SkipDestroy.isIn(address, question.spec())),
                        view.shown(planned),
                        ObjectView.differences(before, view.of(planned), forcing),
                        question.lifecycle().createBeforeDestroy(),
                        cause.get()),
                view,
                planned,
                providerSpec);
    }

    private Decision refuseToDestroyVolume(String host, List<String> forcing, Entries before) {
        String present = forcing.stream()
                .map(ObjectPlanner::attributeOf)
                .distinct()
                .map(name -> name + " = " + ValuePrinter.summarize(before.get(name)))
                .collect(Collectors.joining(", "));
        // If the host is absent, as after an interrupted replacement, its zone is unknown until it is created. The zone
        // may turn out unchanged, so the next step is to create the host first.
        boolean hostMayDecide = context.observed(Address.parse(host)) instanceof Observed.Absent
                && OpaqueValues.containsUnknown(question.spec());
        return ProviderType.refuse(
                question,
                "Volume would be destroyed",
                "the provider would replace it, and erase its data, because " + String.join(", ", forcing) + " follows "
                        + host,
                hostMayDecide
                        ? List.of(NextStep.skep("apply", "-target=" + host), NextStep.skep("apply"))
                        : List.of(NextStep.manual("Give the volume its present value there (" + present
                                + "), and fix the host's zone to match. To erase the volume, add "
                                + Command.quote("-replace=" + address) + ".")));
    }

    /**
     * Returns the host whose attribute forces this volume's replacement, as when the volume's zone refers to the host's
     * zone. A resource counts as a volume by its type's name alone. Returns empty if the user asked for the replacement
     * with {@code -replace}.
     */
    private Optional<String> hostThatDestroysVolume(List<String> forcing) {
        if (!address.kind().matches(".*_(volume|disk|storage)(_v\\d+)?")
                || question.requested().equals(Optional.of(Change.Cause.REQUESTED))) {
            return Optional.empty();
        }
        Entries declared = question.declared().orElseThrow().spec();
        return OpaqueValues.origins(forcing.stream()
                        .map(path -> declared.get(attributeOf(path)))
                        .toList())
                .stream()
                .map(Value.Origin::resource)
                .filter(resource -> Address.parse(resource).is(Kinds.HOST))
                .findFirst();
    }

    static String attributeOf(String path) {
        return path.split("[.\\[]", 2)[0];
    }

    /** Returns the paths in {@code ignore_changes}. A single empty path stands for the whole object. */
    private List<List<String>> ignoredPaths() {
        return question.lifecycle().ignoresAll()
                ? List.of(List.of())
                : question.lifecycle().ignoredPaths().stream()
                        .map(path -> path.stream()
                                .map(step -> step.matches("\\[\\d+]")
                                        ? step.substring(1, step.length() - 1)
                                        : IgnoreChanges.keyOf(step))
                                .toList())
                        .toList();
    }

    private Decision decision(Change change, ObjectView view, Value planned, Entries providerSpec) {
        if (view.needsEncryption(planned) && !context.service(Providers.class).canStoreSecrets()) {
            return ProviderType.refuseUnencrypted(question);
        }
        boolean creates = !(change instanceof Change.Update);
        if (creates
                && !(change instanceof Change.NoOp)
                && question.deposed().stream().anyMatch(ResourceState::mayBeOrphan)
                && !question.requested().equals(Optional.of(Change.Cause.REQUESTED))) {
            return ProviderType.refuse(
                    question,
                    "Possible orphan",
                    "an earlier apply was interrupted while the provider created its replacement, so that may exist without skep knowing its ID",
                    List.of(NextStep.manual(
                            "Look for the new object, and remove it by hand if it exists. Then apply with "
                                    + Command.quote("-replace=" + address) + ".")));
        }
        return new Decision(
                change,
                ProviderType.plannedOutputs(
                        new ObjectView(view.schema(), List.of(question.spec()), view.earlier()), planned),
                change instanceof Change.NoOp
                        ? List.of()
                        : List.of(new ApplyObject(
                                address,
                                creates,
                                question.spec(),
                                providerSpec,
                                creates ? List.of() : ignoredPaths(),
                                StoredSecret.of(planned))),
                warnings());
    }

    private Decision planRemoval() throws RemoteException, InterruptedException {
        if (mayBeOrphan()) {
            return Decision.of(
                    new Change.Forget(address, "its creation was interrupted, and its ID is unknown"),
                    List.of(ProviderWarnings.POSSIBLE_ORPHAN
                            .about(
                                    address,
                                    (address.isDeposed()
                                                    ? "A replacement of " + address.withoutDeposedSuffix()
                                                    : address)
                                            + " may exist: an earlier apply was interrupted while the provider created it. skep cannot destroy it.")
                            .withHint("Look for the object, and remove it by hand.")));
        }
        Optional<ProviderObject> prior =
                observedObject().filter(_ -> question.removal().orElseThrow() instanceof Change.Delete);
        if (prior.isPresent()) {
            Address provider = prior.get().provider();
            ProviderSession session = ProviderSession.open(
                    context,
                    provider,
                    ProviderSession.refreshed(context, provider),
                    prior.get().typedAddress(address));
            note(session.planDestroy(session.upgrade(prior.get())));
        }
        return Decision.of(question.removal().orElseThrow(), warnings());
    }

    /** Collects the warnings of a reply, and returns the reply. */
    private Reply note(Reply reply) {
        warnings.addAll(reply.warnings());
        return reply;
    }

    private List<Diagnostic> warnings() {
        return warnings.stream()
                .map(text -> ProviderWarnings.PROVIDER_WARNING.about(address, question.subject() + ": " + text + "."))
                .toList();
    }
}
