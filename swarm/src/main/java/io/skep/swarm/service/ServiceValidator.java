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

    static void validate(EvaluatedBlock block) {
        ModeMapper.validate(block);
        if (block.body().get("image") instanceof Value.Text(String image) && !new ImageName(image).isWellFormed()) {
            reportInvalid(
                    block,
                    "image",
                    "\"" + image + "\" is not a valid image name. Use a name such as "
                            + "\"registry.example.org/shop/web:1.2\". Everything before the tag must be lowercase.");
        }
        for (Value value : Values.itemsOf(block.body(), "constraints")) {
            if (value instanceof Value.Text(String constraint)
                    && Constraint.parse(constraint).isEmpty()) {
                reportInvalid(
                        block,
                        "constraints",
                        "\"" + constraint + "\" must contain == or !=, as in \"node.role == worker\".");
            }
        }
    }

    private static void reportInvalid(EvaluatedBlock block, String attribute, String detail) {
        block.diagnostics()
                .error(
                        "Invalid " + attribute,
                        block.address() + ": " + detail,
                        block.sourceRanges().getOrDefault(attribute, block.range()));
    }
}
