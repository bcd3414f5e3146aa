package io.skep.plans.text.jackson;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.util.JsonParserSequence;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.type.CollectionType;

/**
 * Adapts Jackson's deserializers to HCL blocks. Presents blocks as a list if the target is a collection or array, and
 * presents their labels as properties if the target class declares {@link HclLabel} properties.
 */
final class BlockDeserializerModifier extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> deserializer) {
        List<String> labels = BlockSerializerModifier.labelProperties(bean.get());
        return labels.isEmpty() ? deserializer : new LabeledBlockDeserializer(deserializer, labels);
    }

    @Override
    public ValueDeserializer<?> modifyCollectionDeserializer(
            DeserializationConfig config,
            CollectionType type,
            BeanDescription.Supplier bean,
            ValueDeserializer<?> deserializer) {
        return new BlockListDeserializer(deserializer, countLabels(config, type.getContentType()));
    }

    @Override
    public ValueDeserializer<?> modifyArrayDeserializer(
            DeserializationConfig config,
            ArrayType type,
            BeanDescription.Supplier bean,
            ValueDeserializer<?> deserializer) {
        return new BlockListDeserializer(deserializer, countLabels(config, type.getContentType()));
    }

    private static int countLabels(DeserializationConfig config, JavaType element) {
        if (element.isPrimitive() || element.isContainerType() || element.isEnumType()) {
            return 0;
        }
        BeanDescription bean = introspect(config, element);
        List<NamedType> subtypes = config.getAnnotationIntrospector().findSubtypes(config, bean.getClassInfo());
        int maxSubtypeLabels = subtypes == null
                ? 0
                : subtypes.stream()
                        .map(subtype -> introspect(config, config.constructType(subtype.getType())))
                        .mapToInt(description -> BlockSerializerModifier.labelProperties(description)
                                .size())
                        .max()
                        .orElse(0);
        return Math.max(
                maxSubtypeLabels, BlockSerializerModifier.labelProperties(bean).size());
    }

    private static BeanDescription introspect(DeserializationConfig config, JavaType type) {
        ClassIntrospector introspector = config.classIntrospectorInstance();
        return introspector.introspectForDeserialization(type, introspector.introspectClassAnnotations(type));
    }

    /** Returns the underlying HCL parser, or null if the tokens come from another source, such as a tree. */
    private static @Nullable HclParser parserOf(JsonParser parser, DeserializationContext context) {
        if (parser instanceof HclParser hcl) {
            return hcl;
        }
        // After Jackson resolves an object's type id, it wraps the parser in a JsonParserSequence to replay the
        // buffered tokens.
        boolean isSequence = parser instanceof JsonParserSequence;
        return isSequence && context.getParser() instanceof HclParser hcl ? hcl : null;
    }

    /** Deserializes blocks into a collection or array. */
    private static final class BlockListDeserializer extends DelegatingDeserializer {
        private final int labelCount;

        BlockListDeserializer(ValueDeserializer<?> delegate, int labels) {
            super(delegate);
            this.labelCount = labels;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
            return new BlockListDeserializer(delegate, labelCount);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            if (parser instanceof HclParser hcl) {
                hcl.presentBlocksAsList(labelCount);
            }
            return super.deserialize(parser, context);
        }
    }

    /** Deserializes a block into a class that has label properties. */
    private static final class LabeledBlockDeserializer extends DelegatingDeserializer {
        private final List<String> labels;

        LabeledBlockDeserializer(ValueDeserializer<?> bean, List<String> labels) {
            super(bean);
            this.labels = labels;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
            return new LabeledBlockDeserializer(delegate, labels);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            HclParser hcl = parserOf(parser, context);
            if (hcl != null) {
                hcl.presentSingleBlock(labels.size());
                if (hcl.isInBlock() && !hcl.presentLabelsAs(labels)) {
                    return context.reportInputMismatch(
                            handledType(),
                            "A block with " + labels.size() + " label(s) is expected here: "
                                    + String.join(", ", labels));
                }
            }
            return super.deserialize(parser, context);
        }
    }
}
