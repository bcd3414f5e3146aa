package io.skep.swarm.service;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.spec.ModeMapper;

/**
 * Reports service settings that the swarm would reject in the middle of an apply, with their location in the topology.
 */
final class ServiceValidator {

    private ServiceValidator() {}

    static void check(EvaluatedBlock item) {
        ModeMapper.check(item);
        if (item.body().get("image") instanceof Value.Text(String image) && !new ImageName(image).wellFormed()) {
            wrong(
                    item,
                    "image",
                    "\"" + image + "\" is not a valid image name. Use a name such as " + "\"registry.example.org/shop/web:1.2\". Everything before the tag must be lowercase.");
        }
        for (Value each : Values.itemsOf(item.body(), "constraints")) {
            if (each instanceof Value.Text(String constraint)
                    && Constraint.parse(constraint).isEmpty()) {
                wrong(
                        item,
                        "constraints",
                        "\"" + constraint + "\" must contain == or !=, as in \"node.role == worker\".");
            }
        }
    }

    private static void wrong(EvaluatedBlock item, String attribute, String detail) {
        item.problems()
                .error(
                        "Invalid " + attribute,
                        item.address() + ": " + detail,
                        item.written().getOrDefault(attribute, item.place()));
    }
}
