package io.skep.swarm.service.spec;

import io.skep.plans.core.model.Difference;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.OwnerLabels;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What follows a failed update. Unless {@code update.failure_action} says otherwise, the service goes back.
 *
 * <p>That default is no part of the desired spec. It is sent with each update, and Swarm follows the settings of the new spec,
 * so a service that runs with Docker's own default needs no change beforehand. A creation has nothing to go back to.
 */
public final class FailureAction {
    private static final String BLOCK = "update";
    private static final String ATTRIBUTE = "failure_action";
    private static final String POINTER = "/UpdateConfig/FailureAction";
    private static final String PAUSE = "pause";
    private static final String ROLLBACK = "rollback";

    /** Marks a service whose action is {@code rollback}, and for which Swarm has {@code pause} because skep carries it out. */
    private static final String LABEL = OwnerLabels.PREFIX + "rolls_back";

    private FailureAction() {}

    /** Returns whether a release goes back if the service with this spec fails. */
    public static boolean goesBack(Entries spec) {
        Value action = Values.revealed(Values.entriesOf(spec, BLOCK).get(ATTRIBUTE));
        return action instanceof Value.Nothing || action.equals(Values.text(ROLLBACK));
    }

    /** Returns the spec to send. Swarm would roll back a task that ends with success, so it only pauses where tasks may end. */
    public static Entries withDefault(Entries spec) {
        ServiceSpec service = ServiceSpec.of(spec);
        Entries update = Values.entriesOf(spec, BLOCK);
        boolean isUnset = spec.get(BLOCK) instanceof Value.Nothing
                || (spec.get(BLOCK) instanceof Entries && update.get(ATTRIBUTE) instanceof Value.Nothing);
        if (service.mode().isJob() || !isUnset) {
            return spec;
        }
        boolean mayEnd = !service.restartCondition().orElse("any").equals("any");
        return spec.with(BLOCK, update.with(ATTRIBUTE, Values.text(mayEnd ? PAUSE : ROLLBACK)));
    }

    /** Returns whether a difference only returns to the default, which the next update sends anyway. */
    public static boolean returnsToDefault(Difference difference) {
        return difference.path().equals(BLOCK + "." + ATTRIBUTE)
                && difference.after() instanceof Value.Nothing
                && !difference.before().equals(Values.text("continue"));
    }

    /** Modifies a document so that Swarm pauses where it would roll back. */
    public static void leaveToSkep(ObjectNode document) {
        if (document.at(POINTER).asString("").equals(ROLLBACK)) {
            document.withObjectProperty("UpdateConfig").put("FailureAction", PAUSE);
            document.withObjectProperty("Labels").put(LABEL, "true");
        }
    }

    /** Undoes {@link #leaveToSkep}. */
    static void restore(JsonNode document) {
        if (document.path("Labels") instanceof ObjectNode labels
                && labels.remove(LABEL) != null
                && document.at(POINTER).asString("").equals(PAUSE)) {
            ((ObjectNode) document.path("UpdateConfig")).put("FailureAction", ROLLBACK);
        }
    }
}
