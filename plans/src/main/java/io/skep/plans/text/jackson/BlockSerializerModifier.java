package io.skep.plans.text.jackson;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/**
 * Tells {@link HclGenerator} which properties are labels and which are blocks. Has no effect on generators for other
 * formats.
 */
final class BlockSerializerModifier extends ValueSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public List<BeanPropertyWriter> changeProperties(
            SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> properties) {
        List<String> labels = labelProperties(bean.get());
        return properties.stream().map(property -> wrap(property, labels)).toList();
    }

    private static BeanPropertyWriter wrap(BeanPropertyWriter property, List<String> labels) {
        int labelIndex = labels.indexOf(property.getName());
        if (labelIndex >= 0) {
            return new MarkingWriter(property, hcl -> hcl.markNextAsLabel(labelIndex));
        }
        return isBlock(property) ? new MarkingWriter(property, HclGenerator::markNextAsBlock) : property;
    }

    private static boolean isBlock(BeanPropertyWriter property) {
        JavaType type = property.getType();
        JavaType element = Optional.ofNullable(type.getContentType()).orElse(type);
        return property.getAnnotation(HclBlock.class) != null
                || element.getRawClass().isAnnotationPresent(HclBlock.class);
    }

    /** Writes a property as a label or a block. */
    private static final class MarkingWriter extends BeanPropertyWriter {
        private static final long serialVersionUID = 1L;

        private final transient Consumer<HclGenerator> mark;

        MarkingWriter(BeanPropertyWriter property, Consumer<HclGenerator> mark) {
            super(property);
            this.mark = mark;
        }

        @Override
        public void serializeAsProperty(Object bean, JsonGenerator generator, SerializationContext context)
                throws Exception {
            if (generator instanceof HclGenerator hcl) {
                mark.accept(hcl);
            }
            super.serializeAsProperty(bean, generator, context);
            if (generator instanceof HclGenerator hcl) {
                hcl.clearPropertyFlags();
            }
        }
    }

    /** Returns the names of the label properties, in label order. */
    static List<String> labelProperties(BeanDescription bean) {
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
