package io.skep.plans.core.plan;

import io.skep.plans.core.format.FormatMigration;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Migrates a plan from format 1 to format 2. Format 1 held only changes and supported only one kind of replacement. */
final class PlanMigrationV1 implements FormatMigration {

    @Override
    public void upgrade(ObjectNode plan) {
        plan.path("changes").forEach(PlanMigrationV1::addReplaceFields);
        plan.path("drift").forEach(PlanMigrationV1::addReplaceFields);
        ObjectNode metadata = plan.putObject("terms");
        metadata.put("mode", plan.path("wanted").isEmpty() ? "DESTROY" : "USUAL");
        metadata.put("believed", false);
        metadata.putArray("notes");
        metadata.putObject("imported");
        metadata.putObject("conditions");
        metadata.putArray("checks");
    }

    private static void addReplaceFields(JsonNode change) {
        if (change.path("replace") instanceof ObjectNode replace) {
            boolean hasOwnCause = StreamSupport.stream(
                            replace.path("differences").spliterator(), false)
                    .anyMatch(difference -> difference.path("replaces").asBoolean(false)
                            && !difference.path("path").asString("").equals("needs"));
            replace.put("createFirst", false);
            replace.put("cause", hasOwnCause ? "DIFFERENCES" : "NEEDS");
        }
    }
}
