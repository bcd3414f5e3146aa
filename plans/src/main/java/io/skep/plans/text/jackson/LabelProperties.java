package io.skep.plans.text.jackson;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/** Finds the properties of a class that are labels. */
final class LabelProperties {
    private LabelProperties() {}

    /** Returns the names of the label properties, in label order. */
    static List<String> of(BeanDescription bean) {
        return bean.findProperties().stream()
                .filter(property -> findLabelAnnotation(property) != null)
                .sorted(Comparator.comparingInt(property ->
                        Objects.requireNonNull(findLabelAnnotation(property)).value()))
                .map(BeanPropertyDefinition::getName)
                .toList();
    }

    private static @Nullable HclLabel findLabelAnnotation(BeanPropertyDefinition property) {
        return Stream.<@Nullable AnnotatedMember>of(
                        property.getConstructorParameter(),
                        property.getField(),
                        property.getGetter(),
                        property.getSetter())
                .filter(Objects::nonNull)
                .map(member -> member.getAnnotation(HclLabel.class))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
