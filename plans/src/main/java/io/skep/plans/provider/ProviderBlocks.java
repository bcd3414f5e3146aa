package io.skep.plans.provider;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.ProviderCatalog;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.provider.object.ConfigValues;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Labels;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.eval.function.Function;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.ProviderWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Lets a topology use Terraform providers. When a topology is loaded, this catalog turns each
 * provider's schema into skep's block types (the provider's configuration, resources and data
 * sources) and into functions.
 */
public record ProviderBlocks(Providers providers) implements ProviderCatalog {
    @Override
    public String version(String source, String constraint) {
        return providers.schema(source, constraint).version();
    }

    @Override
    public Optional<Function> find(String provider, String name) {
        // The provider is given as "SOURCE VERSION".
        String[] parts = provider.split(" ", 2);
        return providers
                .schemaOfVersion(parts[0], parts[1])
                .function(name)
                .map(schema -> new ProviderFunction(providers, parts[0], schema).toFunction());
    }

    @Override
    public BlockType configuration(String source, String constraint) {
        ProviderSchema schema = providers.schema(source, constraint);
        return new SchemaBlock(
                Kinds.PROVIDER,
                schema.configuration(),
                settings -> new ProviderSpec(source, schema.version(), settings).toEntries(),
                List.of());
    }

    @Override
    public BlockType resource(String source, String constraint, String type, boolean data, Address provider) {
        ProviderSchema schema = providers.schema(source, constraint);
        TypeSchema found = schema.type(type, data)
                .orElseThrow(() -> new UserError("Version " + schema.version() + " of the provider " + source
                        + " has no " + (data ? "data source" : "resource type") + " \"" + type + "\"."
                        + (schema.typeNames(!data).contains(type)
                                ? " Write it as a " + (data ? "resource" : "data") + " block."
                                : NameSuggester.hint(type, schema.typeNames(data))
                                        .map(hint -> " " + hint)
                                        .orElse(""))));
        return new SchemaBlock(
                data ? Kinds.DATA : type,
                found.block(),
                spec -> ProviderSpec.naming(provider, spec),
                List.of(provider));
    }

    /** Lets the providers check every block, without configuring them. */
    public List<Diagnostic> validate(Topology topology) throws InterruptedException {
        List<Diagnostic> problems = new ArrayList<>();
        for (Resource resource : topology.resources().values()) {
            Address address = resource.address();
            if (address.is(Kinds.DATA) || Kinds.isProviderResource(address.kind())) {
                String subject = address + " (" + resource.location() + "): ";
                Entries provider = Objects.requireNonNull(
                                topology.resources().get(ProviderSpec.providerOf(resource.spec())))
                        .spec();
                TypeSchema type = ProviderSession.type(providers, provider, address);
                try {
                    Reply reply = providers
                            .connect(ProviderSpec.of(provider).source(), Value.NOTHING)
                            .validate(type, address.is(Kinds.DATA), ProviderSession.config(type, resource.spec()));
                    reply.errors()
                            .forEach(text ->
                                    problems.add(Diagnostic.error("Invalid configuration", subject + text + ".")));
                    reply.warnings()
                            .forEach(text -> problems.add(
                                    ProviderWarnings.PROVIDER_WARNING.about(address, subject + text + ".")));
                } catch (RemoteException e) {
                    problems.add(Diagnostic.error("Provider failed", subject + ProviderType.reason(e) + "."));
                }
            }
        }
        return problems;
    }

    /**
     * Converts a provider's schema of a block to skep's {@link Schema}. The result is less precise:
     * an object type accepts any value, for example. So values are later converted again, against
     * the provider's own schema.
     *
     * @param lenient whether to accept both spellings of nested objects. A nested block may then be
     *     written as an attribute, as in YAML and JSON. A list of objects may be written as blocks,
     *     as providers on the older SDK allow.
     */
    public static Schema toSchema(ValueSchema block, boolean lenient) {
        List<Attribute> attributes = new ArrayList<>();
        List<Nested> blocks = new ArrayList<>();
        block.attributes().forEach((name, part) -> {
            boolean repeated = part.shape() == Shape.LIST || part.shape() == Shape.SET;
            ValueSchema object = repeated ? part.elements().getFirst() : part;
            boolean canBeBlock = object.shape() == Shape.OBJECT && (part.is(Trait.BLOCK) || (lenient && repeated));
            boolean required = part.is(Trait.REQUIRED) && !(lenient && canBeBlock);
            if (canBeBlock) {
                blocks.add(new Nested(name, required, repeated, Labels.NONE, toSchema(object, lenient)));
            }
            if (lenient || !canBeBlock) {
                String description = (part.isReadOnly() ? "Read-only. " : "")
                        + (part.is(Trait.SENSITIVE) ? "Sensitive. " : "")
                        + part.description();
                attributes.add(new Attribute(
                        name,
                        lenient ? new Type.Anything() : toType(part),
                        required,
                        Value.NOTHING,
                        /* replaces= */ false,
                        Optional.empty(),
                        description.strip()));
            }
        });
        return new Schema(attributes, blocks);
    }

    private static Type toType(ValueSchema schema) {
        return switch (schema.shape()) {
            case STRING -> new Type.Text();
            case NUMBER -> new Type.Number(/* whole= */ false);
            case BOOL -> new Type.Bool();
            case LIST, SET -> new Type.ListOf(toType(schema.elements().getFirst()), schema.shape() == Shape.LIST);
            case MAP -> new Type.MapOf(toType(schema.elements().getFirst()), /* shared= */ false);
            case DYNAMIC, TUPLE, OBJECT -> new Type.Anything();
        };
    }

    /**
     * The block type of a provider's configuration, resource or data source.
     *
     * @param block the provider's schema of the block
     * @param schema the same schema in skep's terms
     * @param toSpec turns the evaluated body into the resource's spec
     * @param provider the provider configuration that the resource depends on; empty if the block
     *     is itself a provider configuration
     */
    private record SchemaBlock(
            String name, ValueSchema block, Schema schema, UnaryOperator<Entries> toSpec, List<Address> provider)
            implements BlockType {
        SchemaBlock(String name, ValueSchema block, UnaryOperator<Entries> toSpec, List<Address> provider) {
            this(name, block, toSchema(block, /* lenient= */ true), toSpec, provider);
        }

        @Override
        public boolean hasLabel() {
            return true;
        }

        @Override
        public List<String> outputs() {
            return List.copyOf(block.attributes().keySet());
        }

        @Override
        public Outline outline(String output) {
            return ObjectView.outline(block.part(output).orElseThrow());
        }

        @Override
        public boolean isSensitive(String output) {
            return block.part(output).orElseThrow().is(Trait.SENSITIVE);
        }

        @Override
        public boolean isFromProvider() {
            return true;
        }

        @Override
        public List<Resource> resources(EvaluatedBlock evaluated) {
            // Convert each attribute only to find its errors. Converting them one at a time lets
            // each error point to its own attribute in the source.
            block.attributes().forEach((name, attribute) -> {
                try {
                    ConfigValues.convert(
                            ValueSchema.object(Map.of(name, attribute)),
                            Entries.NONE.with(name, evaluated.body().get(name)),
                            "");
                } catch (UserError e) {
                    evaluated
                            .diagnostics()
                            .error(
                                    "Invalid attribute",
                                    evaluated.address() + ": " + e.getMessage(),
                                    evaluated.sourceRanges().getOrDefault(name, evaluated.rangeOf(name + "[0]")));
                }
            });
            if (evaluated.diagnostics().hasErrors()) {
                return List.of();
            }
            Entries spec = toSpec.apply((Entries) ObjectView.markSensitive(block, evaluated.body()));
            return List.of(evaluated.toResource(spec).dependingOn(provider));
        }
    }
}
