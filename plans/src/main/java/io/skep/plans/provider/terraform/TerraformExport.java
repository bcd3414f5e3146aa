package io.skep.plans.provider.terraform;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.Lifecycle.SkipDestroy;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.provider.ProviderSpec;
import io.skep.plans.provider.install.ProviderSource;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Traversal;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes the providers' objects of skep's state as a state of Terraform. It holds their secrets in clear. */
public record TerraformExport(State state, Optional<TakeoverRecord> origin) {

    /**
     * Returns the document. It continues the lineage that was taken over, so that {@code state push} accepts it.
     *
     * @param outputs the values of the outputs to write, with their secrets revealed
     */
    public Entries document(SortedMap<String, Value> outputs) {
        Map<Address, List<ResourceState>> blocks = new TreeMap<>();
        for (ResourceState stored : state.resources().values()) {
            objectOf(stored)
                    .ifPresent(object -> blocks.computeIfAbsent(
                                    object.typedAddress(stored.address())
                                            .withoutDeposedSuffix()
                                            .block(),
                                    _ -> new ArrayList<>())
                            .add(stored));
        }
        TreeMap<String, Value> written = new TreeMap<>(outputs);
        written.replaceAll(this::output);
        return Entries.of(Map.of(
                "version", Values.number(TerraformState.VERSION),
                "terraform_version",
                        Values.text(origin.map(TakeoverRecord::terraformVersion).orElse("1.0.0")),
                "serial", Values.number(origin.map(TakeoverRecord::serial).orElse(0L) + state.serial()),
                "lineage", Values.text(origin.map(TakeoverRecord::lineage).orElse(state.lineage())),
                "outputs", new Entries(written),
                "resources",
                        new Items(blocks.entrySet().stream()
                                .<Value>map(block -> resource(block.getKey(), block.getValue()))
                                .toList())));
    }

    private static Optional<ProviderObject> objectOf(ResourceState stored) {
        return Kinds.isProviderResource(stored.address().kind())
                ? ProviderObject.in(stored.outputs())
                : Optional.empty();
    }

    private Entries resource(Address block, List<ResourceState> instances) {
        return Entries.of(Map.of(
                        "mode", Values.text("managed"),
                        "type", Values.text(block.kind()),
                        "name", Values.text(block.name()),
                        "provider",
                                Values.text(providerOf(
                                        objectOf(instances.getFirst()).orElseThrow())),
                        "instances",
                                new Items(instances.stream()
                                        .<Value>map(this::instance)
                                        .toList())))
                .with("module", block.module().isEmpty() ? Value.NOTHING : Values.text(TerraformState.moduleOf(block)));
    }

    private String providerOf(ProviderObject object) {
        ProviderSource source = ProviderSource.parse(object.writer().split(" ", 2)[0]);
        String spelling = origin.stream()
                .flatMap(record -> record.sources().stream())
                .filter(other ->
                        other.matches(".*/.*/.*") && ProviderSource.parse(other).equals(source))
                .findFirst()
                .orElse(String.join("/", source.host(), source.namespace(), source.type()));
        Address provider = object.provider();
        String alias = ProviderSpec.aliasOf(provider);
        String module = TerraformState.blockOf(provider).replaceFirst("provider\\.[\\w.-]+$", "");
        return module + "provider[\"" + spelling + "\"]" + (alias.isEmpty() ? "" : "." + alias);
    }

    private Entries instance(ResourceState stored) {
        Address address = stored.address();
        ProviderObject object = objectOf(stored).orElseThrow();
        Value key = address.key()
                .<Value>map(raw -> raw.startsWith("\"")
                        ? Values.text(address.unquotedKey().orElseThrow())
                        : Values.number(Long.parseLong(raw)))
                .orElse(Value.NOTHING);
        return Entries.of(Map.of(
                        "schema_version", Values.number(object.schemaVersion()),
                        "attributes", object.value(),
                        "sensitive_attributes", sensitivePaths(stored),
                        "dependencies", Values.texts(dependencies(stored))))
                .with("index_key", key)
                .with("private", object.privateData().isEmpty() ? Value.NOTHING : Values.text(object.privateData()))
                .with("status", object.tainted() ? Values.text("tainted") : Value.NOTHING)
                .with("skip_destroy", SkipDestroy.isIn(address, stored.spec()) ? Values.bool(true) : Value.NOTHING)
                .with(
                        "deposed",
                        address.isDeposed()
                                ? Values.text(Sha256.hex(address.toString()).substring(0, 8))
                                : Value.NOTHING)
                .with("identity", ValueSchema.part(object.identity(), "attributes"))
                .with("identity_schema_version", ValueSchema.part(object.identity(), "version"));
    }

    /** skep hides more than Terraform, so the marks that Terraform had at this address are the better guess. */
    private Value sensitivePaths(ResourceState stored) {
        return origin.filter(record -> record.lists(stored.address()))
                .map(record -> record.sensitive().get(stored.address().toString()))
                .orElseGet(() -> new Items(stored.spec().entries().entrySet().stream()
                        .filter(attribute -> OpaqueValues.containsSecret(attribute.getValue()))
                        .<Value>map(attribute -> new Items(
                                List.of(Values.textEntries(Map.of("type", "get_attr", "value", attribute.getKey())))))
                        .toList()));
    }

    /** Terraform lists every block that an object depends on, directly or not. */
    private List<String> dependencies(ResourceState start) {
        return Traversal.from(start.dependencies(), state::dependencies).stream()
                .filter(address -> Kinds.isProviderResource(address.kind()))
                .map(TerraformState::blockOf)
                .filter(block -> !block.equals(TerraformState.blockOf(start.address())))
                .distinct()
                .sorted()
                .toList();
    }

    private Value output(String name, Value value) {
        Entries before =
                origin.map(record -> Values.entriesOf(record.outputs(), name)).orElse(Entries.NONE);
        boolean sensitive = before.entries().isEmpty()
                ? OpaqueValues.containsSecret(state.outputs().getOrDefault(name, value))
                : Values.boolOf(before, "sensitive").orElse(false);
        return Entries.of(
                Map.of("value", value, "type", typeOf(value, before.get("type")), "sensitive", Values.bool(sensitive)));
    }

    /**
     * Returns the Terraform type of a value. skep does not distinguish lists from tuples, or maps from objects. So the
     * {@code earlier} type is kept wherever the value still fits it.
     */
    private static Value typeOf(Value value, Value earlier) {
        String shape = ValueSchema.part(earlier, "0") instanceof Value.Text(String name) ? name : "";
        Value inner = ValueSchema.part(earlier, "1");
        if (value instanceof Value.Nothing) {
            return earlier instanceof Value.Nothing ? Values.text("dynamic") : earlier;
        }
        Optional<List<Value>> items = Conversions.toList(value);
        if (value instanceof Entries(var entries)) {
            if (shape.equals("map")
                    && entries.values().stream()
                            .allMatch(part -> typeOf(part, inner).equals(inner))) {
                return earlier;
            }
            TreeMap<String, Value> types = new TreeMap<>(entries);
            types.replaceAll((key, part) -> typeOf(part, ValueSchema.part(inner, key)));
            return new Items(List.of(Values.text("object"), new Entries(types)));
        } else if (items.isEmpty()) {
            return Values.text(
                    value instanceof Value.Text ? "string" : value instanceof Value.Bool ? "bool" : "number");
        } else if (shape.matches("list|set")
                && items.get().stream().allMatch(part -> typeOf(part, inner).equals(inner))) {
            return earlier;
        }
        return value instanceof Value.Unique
                ? Values.texts(List.of("set", "string"))
                : new Items(List.of(
                        Values.text("tuple"),
                        Parts.mapItems(
                                items.get(),
                                (index, element) -> typeOf(element, ValueSchema.part(inner, "" + index)))));
    }
}
