package io.skep.cli.view.plan;

import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A plan or a state as one JSON document in the shape of Terraform's, so that tools that judge plans read it. */
public final class PlanJson {
    private final String version;

    /** @param version skep's own */
    public PlanJson(String version) {
        this.version = version;
    }

    /** The document of {@code show -json FILE}; {@code prior} is the state where it still is the one planned from. */
    public String plan(Plan plan, Optional<State> prior) {
        return JsonWriter.text(planDocument(plan, prior));
    }

    /** The same as an object, to be part of another. */
    public JsonWriter.Fields planDocument(Plan plan, Optional<State> prior) {
        JsonWriter.Fields document = JsonWriter.object()
                .with("format_version", "1.2")
                .with("skep_version", version)
                .with("variables", variables(plan.variables()))
                .with("planned_values", values(plan.outputs(), wanted(plan)))
                .with(
                        "resource_drift",
                        plan.drift().stream()
                                .map(change -> change(change, plan, false))
                                .toList())
                .with(
                        "resource_changes",
                        plan.changes().stream()
                                .map(change -> change(change, plan, true))
                                .toList())
                .with("output_changes", outputChanges(plan, prior));
        prior.ifPresent(state -> document.with("prior_state", stateDocument(state)));
        List<JsonWriter.Fields> checks = ChecksJson.of(plan);
        document.withIf(!checks.isEmpty(), "checks", checks);
        return document.with("applyable", !plan.empty()).with("complete", true).with("errored", false);
    }

    /** The document of {@code show -json}. */
    public String state(State state) {
        return JsonWriter.text(stateDocument(state));
    }

    /** The same as an object, to be part of another. */
    public JsonWriter.Fields stateDocument(State state) {
        List<JsonWriter.Fields> resources =
                state.resources().values().stream().map(PlanJson::recorded).toList();
        return JsonWriter.object()
                .with("format_version", "1.0")
                .with("skep_version", version)
                .with("values", values(state.outputs(), resources));
    }

    private static JsonWriter.Fields values(SortedMap<String, Value> outputs, List<JsonWriter.Fields> resources) {
        return JsonWriter.object()
                .with("outputs", outputs(outputs))
                .with("root_module", JsonWriter.object().with("resources", resources));
    }

    /** Outputs by name, each with its value and whether it is sensitive. */
    public static JsonWriter.Fields outputs(SortedMap<String, Value> outputs) {
        JsonWriter.Fields fields = JsonWriter.object();
        outputs.forEach((name, value) -> fields.with(name, output(value)));
        return fields;
    }

    private static JsonWriter.Fields output(Value value) {
        return JsonWriter.object().with("sensitive", hides(value)).with("value", PlanJsonValues.known(value));
    }

    private static boolean hides(Value value) {
        return OpaqueValues.hasSecret(value);
    }

    private static JsonWriter.Fields variables(SortedMap<String, Value> variables) {
        JsonWriter.Fields fields = JsonWriter.object();
        variables.forEach((name, value) -> fields.with(name, JsonWriter.object().with("value", PlanJsonValues.known(value))));
        return fields;
    }

    private static List<JsonWriter.Fields> wanted(Plan plan) {
        return plan.wanted().values().stream().map(PlanJson::resource).toList();
    }

    private static JsonWriter.Fields resource(Resource resource) {
        return named(resource.address())
                .with("values", PlanJsonValues.known(resource.spec()))
                .with("sensitive_values", PlanJsonValues.sensitive(resource.spec()));
    }

    private static JsonWriter.Fields recorded(ResourceState recorded) {
        Entries all = recorded.outputs().overlaidWith(recorded.spec());
        return named(recorded.address())
                .with("values", PlanJsonValues.known(all))
                .with("sensitive_values", PlanJsonValues.sensitive(all))
                .with("outputs", PlanJsonValues.known(recorded.outputs()))
                .with(
                        "depends_on",
                        recorded.needs().stream().map(Address::toString).toList())
                .withIf(recorded.pending(), "pending", true);
    }

    private static JsonWriter.Fields change(Change change, Plan plan, boolean planned) {
        Value before = JsonFragments.before(change);
        Value after = JsonFragments.after(change);
        JsonWriter.Fields inner = JsonWriter.object()
                .with("actions", JsonFragments.actions(change))
                .with("before", PlanJsonValues.known(before))
                .with("after", PlanJsonValues.known(after))
                .with("after_unknown", PlanJsonValues.unknown(after))
                .with("before_sensitive", PlanJsonValues.sensitive(before))
                .with("after_sensitive", PlanJsonValues.sensitive(after));
        if (change instanceof Change.Replace replace) {
            inner.with("replace_paths", JsonFragments.replacing(replace.differences()));
        }
        String id = plan.terms().imported().get(change.address());
        if (planned && id != null) {
            inner.with("importing", JsonWriter.object().with("id", id));
        }
        String reason = planned ? ActionReason.inDocument(change, plan) : "";
        String why = JsonFragments.reason(change);
        JsonWriter.Fields fields = named(change.address());
        Address from = plan.terms().moves().get(change.address());
        if (from != null) {
            fields.with("previous_address", from.toString());
        }
        return fields.with("change", inner)
                .withIf(!reason.isEmpty(), "action_reason", reason)
                .withIf(!why.isEmpty(), "why", why);
    }

    private static JsonWriter.Fields named(Address address) {
        return JsonWriter.object()
                .with("address", address.toString())
                .with("mode", "managed")
                .with("type", address.kind())
                .with("name", address.name())
                .withIf(!address.module().isEmpty(), "module_address", address.module())
                .withIf(address.key().isPresent(), "index", JsonFragments.key(address));
    }

    private static JsonWriter.Fields outputChanges(Plan plan, Optional<State> prior) {
        JsonWriter.Fields fields = JsonWriter.object();
        OutputChange.of(plan, prior.map(State::outputs).orElseGet(TreeMap::new))
                .forEach(change -> fields.with(change.name(), outputChange(change)));
        return fields;
    }

    /** What becomes of each output, as the stream of lines tells it. */
    public static JsonWriter.Fields outputActions(Plan plan, SortedMap<String, Value> known) {
        JsonWriter.Fields fields = JsonWriter.object();
        OutputChange.of(plan, known)
                .forEach(change -> fields.with(
                        change.name(),
                        JsonWriter.object()
                                .with("sensitive", hides(change.before()) || hides(change.after()))
                                .with("action", change.action().replace("no-op", "noop"))));
        return fields;
    }

    private static JsonWriter.Fields outputChange(OutputChange change) {
        return JsonWriter.object()
                .with("actions", List.of(change.action()))
                .with("before", PlanJsonValues.known(change.before()))
                .with("after", PlanJsonValues.known(change.after()))
                .with("after_unknown", PlanJsonValues.unknown(change.after()))
                .with("before_sensitive", PlanJsonValues.sensitive(change.before()))
                .with("after_sensitive", PlanJsonValues.sensitive(change.after()));
    }
}
