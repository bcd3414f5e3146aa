package io.skep.plans.provider.terraform;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A state of Terraform or OpenTofu, in version 4. Its data sources are left out, because a plan reads them again.
 *
 * @param outputs the {@code type} and {@code sensitive} of each output, without its value
 */
public record TerraformState(
        String lineage, long serial, String terraformVersion, List<Instance> instances, Entries outputs) {

    static final long VERSION = 4;

    private static final Pattern QUOTED_KEY = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"");
    private static final Pattern PROVIDER = Pattern.compile(
            "(?:(?<module>.*)\\.)?provider(?:\\[\"(?<source>[^\"]+)\"]|\\.(?<name>[\\w-]+))(?:\\.(?<alias>[\\w-]+))?(?:\\[.*])?");

    /** A provider configuration as a state names it. The module has no keys, and it or the alias may be empty. */
    public record ProviderName(String module, String source, String alias) {}

    /**
     * One object, as its provider wrote it.
     *
     * @param address a deposed object's has a number of its own
     * @param skipDestroy whether OpenTofu would forget it instead of destroying it
     * @param sensitive the paths of its sensitive values, in Terraform's notation
     * @param dependencies the addresses of blocks, without any key
     */
    public record Instance(
            Address address,
            ProviderName provider,
            long schemaVersion,
            Entries attributes,
            String privateData,
            Value identity,
            boolean tainted,
            boolean skipDestroy,
            List<Value> sensitive,
            List<String> dependencies) {}

    /** Returns whether a document is a state of Terraform, of any version, and so not one of skep. */
    public static boolean isOne(String text) {
        return parseJson(text)
                .filter(document -> document.entries().containsKey("terraform_version") || isEncrypted(document))
                .isPresent();
    }

    /**
     * Reads a state. No error quotes its content.
     *
     * @param name what to call it in an error
     */
    public static TerraformState parse(String text, String name) {
        if (text.isBlank()) {
            throw new UserError(
                    name + " is empty. A run that is killed can leave it so, and so does a move to a remote backend.",
                    NextStep.manual("Restore it from terraform.tfstate.backup, or get it with `tofu state pull`."));
        }
        Entries document = parseJson(text)
                .orElseThrow(() -> new UserError(
                        name + " is not a complete JSON object, so it is cut off or is no Terraform state.",
                        pullAdvice()));
        if (isEncrypted(document)) {
            throw new UserError(name + " is encrypted by OpenTofu.", pullAdvice());
        }
        if (!(document.get("version") instanceof Value.Numeric version)
                || !document.entries().containsKey("serial")) {
            throw new UserError(
                    name + " is not a Terraform state."
                            + (document.entries().containsKey("format_version")
                                    ? " The output of `show -json` lacks what the providers need."
                                    : ""),
                    pullAdvice());
        }
        if (document.entries().containsKey("backend")) {
            throw new UserError(name + " only records where the state is stored.", pullAdvice());
        }
        if (!version.equals(Values.number(VERSION))) {
            throw new UserError(
                    name + " is a state of version " + version.plain() + ", and skep reads version " + VERSION + ".",
                    NextStep.manual(
                            version.number().intValue() < VERSION
                                    ? "Upgrade it by applying with Terraform 0.13 or later."
                                    : "Use a newer version of skep."));
        }
        try {
            return read(document, name);
        } catch (IllegalArgumentException | NoSuchElementException e) {
            throw new UserError(name + " is damaged: a resource lacks a valid address or provider.", e, pullAdvice());
        }
    }

    static NextStep pullAdvice() {
        return NextStep.manual("Let OpenTofu or Terraform print the state: tofu state pull | skep adopt -terraform=-");
    }

    private static boolean isEncrypted(Entries document) {
        return document.entries().containsKey("encrypted_data")
                && document.entries().containsKey("encryption_version");
    }

    static Optional<Entries> parseJson(String text) {
        try {
            return JsonDecoder.decode(text) instanceof Entries document ? Optional.of(document) : Optional.empty();
        } catch (OperandException _) {
            return Optional.empty();
        }
    }

    private static TerraformState read(Entries document, String name) {
        Map<Address, Integer> deposed = new HashMap<>();
        List<Instance> instances = new ArrayList<>();
        for (Entries resource : objects(document, "resources")) {
            if (resource.get("mode").equals(Values.text("data"))) {
                continue;
            }
            Address block = Address.parse(Values.textOf(resource, "module")
                            .map(module -> unescapeKeys(module) + ".")
                            .orElse("")
                    + Values.textOf(resource, "type").orElseThrow() + "."
                    + Values.textOf(resource, "name").orElseThrow());
            for (Entries instance : objects(resource, "instances")) {
                Address address = switch (instance.get("index_key")) {
                    case Value.Text(String key) -> block.instance(key);
                    case Value.Numeric index -> block.instance(index.number().intValue());
                    default -> block;
                };
                if (!(instance.get("attributes") instanceof Entries)) {
                    throw new UserError(
                            name + " has " + address + " in the form that Terraform 0.11 wrote.",
                            NextStep.manual("Convert it: tofu apply -refresh-only"));
                }
                instances.add(instance(
                        Values.textOf(instance, "deposed").isPresent()
                                ? address.deposed(deposed.merge(address, 1, Integer::sum))
                                : address,
                        Values.textOf(resource, "provider")
                                .or(() -> Values.textOf(instance, "provider"))
                                .orElseThrow(),
                        instance));
            }
        }
        return new TerraformState(
                Values.textOf(document, "lineage").orElse(""),
                Values.longOf(document, "serial").orElse(0L),
                Values.textOf(document, "terraform_version").orElse(""),
                instances,
                (Entries) OpaqueValues.mapElements(
                        Values.entriesOf(document, "outputs"),
                        output -> output instanceof Entries entries ? entries.with("value", Value.NOTHING) : output));
    }

    /** Terraform writes a module's keys as HCL strings, with more escapes than an address has. */
    private static String unescapeKeys(String module) {
        return QUOTED_KEY
                .matcher(module)
                .replaceAll(key -> Matcher.quoteReplacement(
                        HclSyntax.parseExpression(new SourceFile("", key.group()), new Diagnostics())
                                                .orElseThrow()
                                        instanceof Literal.Text text
                                ? Address.ofKey("", "", text.value()).key().orElseThrow()
                                : key.group()));
    }

    /** Returns the module of an address as Terraform writes it. */
    static String moduleOf(Address address) {
        return address.levels().stream()
                .filter(Address::isModule)
                .map(level -> level.key().filter(key -> key.startsWith("\"")).isPresent()
                        ? level.block() + "["
                                + ValuePrinter.quote(level.unquotedKey().orElseThrow()) + "]"
                        : level.toString())
                .collect(Collectors.joining("."));
    }

    private static List<Entries> objects(Entries parent, String key) {
        return Values.itemsOf(parent, key).stream()
                .map(item -> item instanceof Entries object ? object : Entries.NONE)
                .toList();
    }

    private static Instance instance(Address address, String provider, Entries instance) {
        Matcher parts = PROVIDER.matcher(provider);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not the address of a provider configuration");
        }
        // Terraform 0.12 wrote only the provider's name, and 0.13 a dash for its namespace.
        String source = Objects.requireNonNullElseGet(parts.group("source"), () -> parts.group("name"))
                .replace("/-/", "/hashicorp/");
        return new Instance(
                address,
                new ProviderName(
                        Objects.requireNonNullElse(parts.group("module"), ""),
                        source,
                        Objects.requireNonNullElse(parts.group("alias"), "")),
                Values.longOf(instance, "schema_version").orElse(0L),
                Values.entriesOf(instance, "attributes"),
                Values.textOf(instance, "private").orElse(""),
                instance.get("identity") instanceof Entries identity
                        ? Entries.of(Map.of(
                                "version",
                                Values.number(Values.longOf(instance, "identity_schema_version")
                                        .orElse(0L)),
                                "attributes",
                                identity))
                        : Value.NOTHING,
                instance.get("status").equals(Values.text("tainted")),
                Values.boolOf(instance, "skip_destroy").orElse(false),
                Values.itemsOf(instance, "sensitive_attributes"),
                Values.textsOf(instance, "dependencies"));
    }

    /** Returns an address as dependencies name it: without the keys of the resource and of its modules. */
    static String blockOf(Address address) {
        return address.withoutDeposedSuffix().levels().stream()
                .map(level -> level.block().toString())
                .collect(Collectors.joining("."));
    }

    /** Returns the objects that are marked as holding a sensitive value. Older versions mark fewer than the schemas do. */
    public List<Address> withSecrets() {
        return instances.stream()
                .filter(instance -> instance.sensitive().stream().anyMatch(path -> isSet(instance.attributes(), path)))
                .map(Instance::address)
                .toList();
    }

    private static boolean isSet(Value object, Value path) {
        Value part = object;
        for (String key : keysOf(path)) {
            part = ValueSchema.part(part, key);
        }
        return !part.equals(Values.text("")) && !OpaqueValues.leaves(part).allMatch(Value.Nothing.class::isInstance);
    }

    /** Returns the attribute names and indexes of a path in Terraform's notation. */
    static List<String> keysOf(Value path) {
        return Conversions.toList(path).orElse(List.of()).stream()
                .map(step -> ValueSchema.part(step, "value"))
                .map(key -> key instanceof Entries typed ? typed.get("value") : key)
                .map(key -> Conversions.toText(key).map(Value.Text::text).orElse(""))
                .toList();
    }
}
