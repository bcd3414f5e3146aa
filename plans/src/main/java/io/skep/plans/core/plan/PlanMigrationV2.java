package io.skep.plans.core.plan;

import io.skep.plans.core.format.FormatMigration;
import tools.jackson.databind.node.ObjectNode;

/** Migrates a plan from format 2 to format 3. Format 2 held no forecasts. */
final class PlanMigrationV2 implements FormatMigration {
    @Override
    public void upgrade(ObjectNode plan) {
        if (plan.path("terms") instanceof ObjectNode metadata) {
            metadata.putObject("forecasts");
        }
    }
}
