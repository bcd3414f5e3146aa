package io.skep.cli.view.plan.json;

import io.skep.cli.context.SkepVersion;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.message.ReleaseNames;
import io.skep.cli.view.plan.BlockName;
import io.skep.cli.view.plan.JsonFragments;
import io.skep.cli.view.plan.OutputChange;
import io.skep.cli.view.plan.ProviderValues;
import io.skep.cli.view.plan.summary.HookRunsView;
import io.skep.plans.core.deferral.Omissions;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.files.TopologySources;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.Acceptance;
import io.skep.swarm.secret.FileEdits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Renders a plan or a state as one JSON document in Terraform's format, so that existing policy tools can read it. */
public final class PlanJson {
    private PlanJson() {}

    /**
     * Returns the output of {@code skep show -json FILE}.
     *
     * @param priorState the state that the plan was created from, or empty if it has changed since
     */
    public static String renderPlan(Plan plan, Optional<State> priorState) {
        return JsonWriter.toJson(planDocument(plan, priorState));
    }

    /** Returns the plan document as an object that can be embedded in another document. */
    public static JsonWriter.Fields planDocument(Plan plan, Optional<State> priorState) {
        JsonWriter.Fields document = JsonWriter.object()
                .with("format_version", "1.2")
                .with("skep_version", SkepVersion.NUMBER)
                .with("variables", variables(plan.variables()))
                .with("planned_values", values(plan.outputs(), plannedResources(plan, priorState)))
                .withEach("resource_drift", plan.drift(), change -> changeJson(change, plan, /* isPlanned= */ false))
                .with(
                        "resource_changes",
                        plan.changes().stream()
                                .filter(change -> !(change instanceof Change.NoOp
                                        && Kinds.isPassive(change.address().kind())))
                                .map(change -> changeJson(change, plan, /* isPlanned= */ true))
                                .toList())
                .with("output_changes", outputChanges(plan, priorState));
        priorState.ifPresent(state -> document.with("prior_state", stateDocument(state)));
        document.withIfAny("checks", ChecksJson.of(plan));
        document.withIfAny(
                "hooks",
                HookRunsView.runsOf(plan),
                run -> JsonWriter.object()
                        .with("address", run.hook().toString())
                        .with("event", run.event())
                        .with("host", run.address().host().toString()));
        Sources sources = TopologySources.of(plan);
        Omissions omissions = plan.omissions();
        return JsonFragments.withOmissions(document, omissions)
                .with("impact", ImpactJson.of(plan))
                .with("releases", ReleaseNames.planJson(plan))
                .withEach("warnings", plan.warnings(), warning -> JsonFragments.diagnostic(warning, sources))
                .withEach("accepted_warnings", plan.acceptances(), PlanJson::acceptance)
                .with("applyable", !plan.isEmpty())
                .with("complete", omissions.isEmpty())
                .with("errored", false);
    }

    private static JsonWriter.Fields acceptance(Acceptance acceptance) {
        return JsonWriter.object()
                .with("id", acceptance.id())
                .with("reason", acceptance.reason())
                .with("location", acceptance.origin());
    }

    /** Returns the output of {@code skep show -json}. */
    public static String renderState(State state) {
        return JsonWriter.toJson(stateDocument(state));
    }

    /** Returns the state document as an object that can be embedded in another document. */
    public static JsonWriter.Fields stateDocument(State state) {
        List<JsonWriter.Fields> resources = state.resources().values().stream()
                .filter(stored -> !stored.address().is(Kinds.PROVIDER))
                .map(PlanJson::storedResource)
                .toList();
        return JsonWriter.object()
                .with("format_version", "1.0")
                .with("skep_version", SkepVersion.NUMBER)
                .with("values", values(state.outputs(), resources));
    }

    private static JsonWriter.Fields values(SortedMap<String, Value> outputs, List<JsonWriter.Fields> resources) {
        return JsonWriter.object()
                .with("outputs", outputs(outputs))
                .with("root_module", JsonWriter.object().with("resources", resources));
    }

    /** Returns the outputs by name, each with its value and whether it is sensitive. */
    public static JsonWriter.Fields outputs(SortedMap<String, Value> outputs) {
        JsonWriter.Fields fields = JsonWriter.object();
        outputs.forEach((name, value) -> fields.with(name, output(value)));
        return fields;
    }

    private static JsonWriter.Fields output(Value value) {
        return JsonWriter.object()
                .with("sensitive", OpaqueValues.containsSecret(value))
                .with("value", PlanJsonValues.known(value));
    }

    private static JsonWriter.Fields variables(SortedMap<String, Value> variables) {
        JsonWriter.Fields fields = JsonWriter.object();
        variables.forEach(
                (name, value) -> fields.with(name, JsonWriter.object().with("value", PlanJsonValues.known(value))));
        return fields;
    }

    private static List<JsonWriter.Fields> plannedResources(Plan plan, Optional<State> priorState) {
        // A provider's resource or data source has more attributes than its block sets. Take them from the change or,
        // if nothing changes, from the prior state.
        Map<Address, Value> objects = new HashMap<>();
        for (Change change : plan.changes()) {
            if (ProviderValues.isObject(change.address())) {
                (change instanceof Change.NoOp
                                ? priorState
                                        .flatMap(state -> state.resource(change.address()))
                                        .<Value>map(ProviderValues::attributes)
                                : Optional.of(JsonFragments.after(change)))
                        .ifPresent(values -> objects.put(change.address(), values));
            }
        }
        return plan.desired().values().stream()
                .filter(resource -> !resource.address().is(Kinds.PROVIDER))
                .map(resource -> plannedResource(
                        resource.address(),
                        objects.getOrDefault(
                                resource.address(), ProviderValues.shown(resource.address(), resource.spec()))))
                .toList();
    }

    private static JsonWriter.Fields plannedResource(Address address, Value values) {
        return addressFields(address)
                .with("values", PlanJsonValues.known(values))
                .with("sensitive_values", PlanJsonValues.sensitiveMask(values));
    }

    private static JsonWriter.Fields storedResource(ResourceState resourceState) {
        boolean isObject = ProviderValues.isObject(resourceState.address());
        Entries values = isObject
                ? ProviderValues.attributes(resourceState)
                : resourceState.outputs().overlaidWith(resourceState.spec());
        return addressFields(resourceState.address())
                .with("values", PlanJsonValues.known(values))
                .with("sensitive_values", PlanJsonValues.sensitiveMask(values))
                .with("outputs", PlanJsonValues.known(isObject ? values : resourceState.outputs()))
                .with(
                        "depends_on",
                        resourceState.dependencies().stream()
                                .filter(dependency -> !dependency.is(Kinds.PROVIDER))
                                .map(Address::toString)
                                .toList())
                .withIf(ProviderValues.isTainted(resourceState), "tainted", true)
                .withIf(resourceState.isPending(), "pending", true);
    }

    /**
     * Returns the JSON of one change.
     *
     * @param isPlanned true for a change that the plan makes, and false for drift
     */
    private static JsonWriter.Fields changeJson(Change change, Plan plan, boolean isPlanned) {
        JsonWriter.Fields details =
                transition(JsonFragments.actions(change), JsonFragments.before(change), JsonFragments.after(change));
        if (change instanceof Change.Replace replace) {
            details.with("replace_paths", JsonFragments.replacePaths(replace.differences()));
        }
        String importId = plan.metadata().imports().get(change.address());
        if (isPlanned && importId != null) {
            details.with("importing", JsonWriter.object().with("id", importId));
        }
        String actionReason = isPlanned ? ActionReason.forDocument(change, plan) : "";
        String explanation = JsonFragments.reason(change);
        JsonWriter.Fields fields = addressFields(change.address());
        Address previousAddress = plan.metadata().moves().get(change.address());
        if (previousAddress != null) {
            fields.with("previous_address", previousAddress.toString());
        }
        if (isPlanned) {
            FileEdits.fromStored(plan.metadata().forecasts(), change.address())
                    .ifPresent(edit -> fields.with(
                            "file_edit",
                            JsonWriter.object()
                                    .with("path", edit.path())
                                    .with("lines_added", edit.lines().map(FileEdits.Lines::added))
                                    .with("lines_removed", edit.lines().map(FileEdits.Lines::removed))));
        }
        return fields.with("change", details)
                .withIf(!actionReason.isEmpty(), "action_reason", actionReason)
                .withIf(!explanation.isEmpty(), "why", explanation);
    }

    private static JsonWriter.Fields addressFields(Address address) {
        BlockName block = BlockName.of(address);
        return JsonWriter.object()
                .with("address", address.toString())
                .with("mode", block.mode())
                .with("type", block.type())
                .with("name", block.name())
                .withIf(!address.module().isEmpty(), "module_address", address.module())
                .withIf(address.key().isPresent(), "index", JsonFragments.key(address));
    }

    private static JsonWriter.Fields outputChanges(Plan plan, Optional<State> priorState) {
        JsonWriter.Fields fields = JsonWriter.object();
        OutputChange.of(plan, priorState.map(State::outputs).orElseGet(TreeMap::new))
                .forEach(change -> fields.with(
                        change.name(), transition(List.of(change.action()), change.before(), change.after())));
        return fields;
    }

    /** Returns the planned action for each output, for the JSON lines output. */
    public static JsonWriter.Fields outputActions(Plan plan, SortedMap<String, Value> priorOutputs) {
        JsonWriter.Fields fields = JsonWriter.object();
        OutputChange.of(plan, priorOutputs)
                .forEach(change -> fields.with(
                        change.name(),
                        JsonWriter.object()
                                .with(
                                        "sensitive",
                                        OpaqueValues.containsSecret(change.before())
                                                || OpaqueValues.containsSecret(change.after()))
                                .with("action", change.action().replace("no-op", "noop"))));
        return fields;
    }

    private static JsonWriter.Fields transition(List<String> actions, Value before, Value after) {
        return JsonWriter.object()
                .with("actions", actions)
                .with("before", PlanJsonValues.known(before))
                .with("after", PlanJsonValues.known(after))
                .with("after_unknown", PlanJsonValues.unknownMask(after))
                .with("before_sensitive", PlanJsonValues.sensitiveMask(before))
                .with("after_sensitive", PlanJsonValues.sensitiveMask(after));
    }

    /** Returns a plan as policies and the assertions of tests see it. */
    public static Value toValue(Plan plan) {
        return JsonDecoder.decode(renderPlan(plan, Optional.empty()));
    }
}
