package io.skep.swarm.service;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.spec.ModeMapper;

/** What a swarm would refuse of a service only in the middle of an apply, told where it is written. */
final class ServiceValidator {

    private ServiceValidator() {}

    static void check(EvaluatedBlock item) {
        ModeMapper.check(item);
        if (item.body().get("image") instanceof Value.Text(String image) && !new ImageName(image).wellFormed()) {
            wrong(
                    item,
                    "image",
                    "\"" + image
                            + "\" is no name of an image. One looks like \"registry.example.org/shop/web:1.2\", in small letters up to the tag.");
        }
        for (Value each : Values.itemsOf(item.body(), "constraints")) {
            if (each instanceof Value.Text(String constraint)
                    && Constraint.parse(constraint).isEmpty()) {
                wrong(
                        item,
                        "constraints",
                        "\"" + constraint
                                + "\" has neither == nor !=. A constraint looks like \"node.role == worker\".");
            }
        }
    }

    private static void wrong(EvaluatedBlock item, String attribute, String detail) {
        item.problems()
                .error(
                        "Wrong " + attribute,
                        item.address() + ": " + detail,
                        item.written().getOrDefault(attribute, item.place()));
    }
}
