package io.skep.plans.provider;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Deciding;
import io.skep.plans.core.model.Deciding.Decision;
import io.skep.plans.core.model.Deciding.Question;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.ResourceType.Heading;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProgressLine;
import io.skep.plans.warning.ProviderWarnings;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The base of the three resource types that Terraform providers implement: provider configurations,
 * data sources and resources. The provider, not skep's planner, decides how each one changes. Each
 * {@link Decision} already contains the steps of a create or an update.
 */
public abstract sealed class ProviderType implements ResourceType, Deciding
        permits ProviderConfigType, DataSourceType, ProviderResourceType {
    /** Returns the three resource types, for the code that assembles skep at startup. */
    public static List<ResourceType> all() {
        return List.of(new ProviderConfigType(), new DataSourceType(), new ProviderResourceType());
    }

    @Override
    public Heading heading() {
        return new Heading(30, "Provider resources");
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
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return context.decidedSteps(create.address());
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return context.decidedSteps(update.address());
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return context.change(delete.address()) instanceof Change.Replace replace && replace.forgetsOld()
                ? List.of()
                : List.of(new DestroyObject(delete.address()));
    }

    @Override
    public List<Difference> drift(Entries storedOutputs, Entries observedOutputs) {
        return List.of();
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of(
                "ApplyObject", ApplyObject.class, "DestroyObject", DestroyObject.class, "ReadData", ReadData.class);
    }

    static Observed present(Entries outputs) {
        return new Observed.Present((Entries) ObjectView.withoutEmpty(ProviderObject.attributes(outputs)), outputs);
    }

    /**
     * Returns a consumer that prints a provider's warnings as progress while a resource is read. A
     * warning may be the only explanation of why the read is slow.
     */
    static Consumer<String> warnings(ReadContext context, Address address) {
        return warning -> context.report(
                ProgressLine.standaloneWarning(ProviderWarnings.PROVIDER_WARNING.of(address + ": " + warning + ".")));
    }

    static Observed unreachable(Exception failure) {
        return new Observed.Unreachable(reason(failure), NextStep.of(failure));
    }

    static String reason(Exception failure) {
        return FailureMessage.of(failure).replaceFirst("\\.$", "");
    }

    /** Returns a decision that leaves the resource unchanged and fails the plan with an error. */
    static Decision refuse(Question question, String summary, String reason, List<NextStep> nextSteps) {
        return Decision.of(
                new Change.NoOp(question.address()),
                List.of(Diagnostic.error(summary, question.subject() + ": " + reason + ".")
                        .with(nextSteps)));
    }

    /** Returns the refusal to store a secret in a state that is not encrypted. */
    public static Diagnostic encryptionRequired(String subject) {
        return Diagnostic.error(
                        "State encryption required",
                        subject
                                + " has sensitive values that the state must hold in full, and the state is not encrypted.")
                .with(
                        DiagnosticKind.ENCRYPTION_REQUIRED,
                        NextStep.manual(
                                "Set SKEP_STATE_PASSPHRASE, or add an encryption block to skep { state { ... } }."),
                        NextStep.manual("If an earlier run has stored a state, encrypt it:"),
                        NextStep.skep("state", "rekey"));
    }

    static Decision refuseUnencrypted(Question question) {
        return Decision.of(new Change.NoOp(question.address()), List.of(encryptionRequired(question.subject())));
    }

    /** Returns the outputs that dependent resources see during planning. */
    static Entries plannedOutputs(ObjectView view, Value planned) {
        return view.forExpressions(planned).overlaidWith(Entries.NONE.with(OBJECT, Values.bool(true)));
    }
}
