package io.skep.cli.view.plan.json;

import io.skep.cli.view.plan.JsonFragments;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Maps a planned change to the action and reason identifiers of Terraform's JSON formats. */
public final class ActionReason {
    private ActionReason() {}

    /**
     * Returns the {@code action} for the JSON lines output. A resource that is only moved or imported has an action
     * too.
     */
    public static String action(Change change, Plan plan) {
        if (!(change instanceof Change.NoOp)) {
            return JsonFragments.action(change);
        } else if (change.address().is(Kinds.PROVIDER)) {
            return "noop";
        } else if (plan.metadata().imports().containsKey(change.address())) {
            return "import";
        }
        return plan.metadata().moves().containsKey(change.address()) ? "move" : "noop";
    }

    /**
     * Returns the {@code action_reason} for the plan document, or an empty string if the change needs no explanation.
     */
    static String forDocument(Change change, Plan plan) {
        return switch (change) {
            case Change.Replace replace ->
                switch (replace.cause()) {
                    case DIFFERENCES, NEEDS -> "replace_because_cannot_update";
                    case REQUESTED -> "replace_by_request";
                    case TAINTED -> "replace_because_tainted";
                    case TRIGGERED -> "replace_by_triggers";
                };
            case Change.Delete delete -> deleteReason(delete.address(), plan);
            case Change.Create create
            when create.isRead() ->
                Optional.ofNullable(plan.desired().get(create.address())).stream()
                                .allMatch(data -> OpaqueValues.origins(List.of(data.spec()))
                                        .isEmpty())
                        ? "read_because_dependency_pending"
                        : "read_because_config_unknown";
            case Change.NoOp _, Change.Create _, Change.Update _, Change.Forget _ -> "";
        };
    }

    /** Returns the {@code reason} for the JSON lines output. */
    public static String forJsonLines(Change change, Plan plan) {
        return switch (forDocument(change, plan)) {
            case "replace_because_cannot_update" -> "cannot_update";
            case "replace_by_request" -> "requested";
            case "replace_by_triggers" -> "replace_triggered_by";
            case "replace_because_tainted" -> "tainted";
            case String other -> other;
        };
    }

    private static String deleteReason(Address address, Plan plan) {
        if (plan.metadata().mode() == PlanOptions.Mode.DESTROY) {
            return "";
        }
        Optional<Address> sibling = Optional.ofNullable(
                        plan.desired().tailMap(address.block()).firstEntry())
                .map(Map.Entry::getKey)
                .filter(candidate -> candidate.block().equals(address.block()));
        if (sibling.isEmpty()) {
            return "delete_because_no_resource_config";
        } else if (keyKind(sibling.get()) != keyKind(address)) {
            return "delete_because_wrong_repetition";
        }
        return keyKind(address) == '"' ? "delete_because_each_key" : "delete_because_count_index";
    }

    /**
     * Returns {@code '"'} for a {@code for_each} key, {@code '0'} for a {@code count} index, and a space if there is no
     * key.
     */
    private static char keyKind(Address address) {
        return address.key().map(key -> key.startsWith("\"") ? '"' : '0').orElse(' ');
    }
}
