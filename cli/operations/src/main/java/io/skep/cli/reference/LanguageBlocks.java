package io.skep.cli.reference;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.cli.reference.ReferenceEntry.BlockEntry;
import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.core.config.blocks.SkepBlockReader;
import io.skep.plans.core.config.files.ShippedModules;
import io.skep.plans.expiry.Expiry;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.Acceptance;
import java.util.List;

/**
 * The schemas of the blocks that the language itself defines, for {@code skep explain}, {@code skep schema} and the
 * language server. They are written out here because the readers of these blocks work directly on the syntax tree, and
 * have no schemas of their own.
 */
public final class LanguageBlocks {

    private static final Type TEXT = new Type.Text();
    private static final Type TEXTS = new Type.ListOf(TEXT, /* ordered= */ true);
    private static final Type BOOL = new Type.Bool();
    private static final Type ANY = new Type.Anything();

    private static final Attribute DESCRIPTION = optional("description", TEXT, "Documentation for readers.");
    private static final Attribute DEPENDS_ON = optional("depends_on", TEXTS, "Resources or modules that come first.");
    private static final Attribute FOR_EACH =
            optional("for_each", ANY, "A map or a set of strings. Declares one instance for each element.");
    private static final Attribute SENSITIVE =
            defaulted("sensitive", BOOL, Values.bool(false), "Whether the value is never shown or stored.");

    private static final Attribute ACCEPT_WARNINGS = optional(
            Acceptance.ARGUMENT,
            new Type.MapOf(TEXT, /* shared= */ false),
            "The reason for each warning that is not to be shown, by the warning's ID.");

    /** The arguments that every resource block and module takes. */
    public static final List<Attribute> META_ARGUMENTS = List.of(
            optional("count", new Type.Number(/* whole= */ true), "The number of instances."),
            FOR_EACH,
            DEPENDS_ON,
            ACCEPT_WARNINGS);

    public static final Schema CONDITION = Schema.of(
            required("condition", BOOL, "An expression that must be true."),
            required("error_message", TEXT, "The message to show if the condition is false."));

    public static final Schema LIFECYCLE = Schema.of(
                    optional("prevent_destroy", BOOL, "Whether to refuse a plan that destroys the resource."),
                    optional("destroy", BOOL, "If false, a provider's object is forgotten instead of destroyed."),
                    optional("create_before_destroy", BOOL, "Whether a replacement is created first."),
                    optional("ignore_changes", TEXTS, "Attributes whose changes are ignored, or \"all\"."),
                    optional(
                            "replace_triggered_by",
                            TEXTS,
                            "Resources or attributes whose change replaces this resource."))
            .withBlock("precondition", /* required= */ false, /* repeated= */ true, CONDITION)
            .withBlock("postcondition", /* required= */ false, /* repeated= */ true, CONDITION);

    public static final Schema DYNAMIC = Schema.of(
            required("for_each", ANY, "A list, set or map. Generates one block for each element."),
            optional("iterator", TEXT, "The name of the current element. Default: the type of the block."),
            optional("labels", TEXTS, "The labels of each generated block."));

    public static final Schema VARIABLE = Schema.of(
                    optional("type", TEXT, "The type constraint, such as string or list(number)."),
                    optional("default", ANY, "The value to use if none is given."),
                    DESCRIPTION,
                    SENSITIVE,
                    defaulted("nullable", BOOL, Values.bool(true), "Whether the value may be null."))
            .withBlock("validation", /* required= */ false, /* repeated= */ true, CONDITION);

    public static final Schema OUTPUT = Schema.of(
                    required("value", ANY, "The value."),
                    optional("type", TEXT, "The type to which the value is converted."),
                    DESCRIPTION,
                    SENSITIVE,
                    DEPENDS_ON)
            .withBlock("precondition", /* required= */ false, /* repeated= */ true, CONDITION);

    public static final Schema MODULE = Schema.of(
                    required("source", TEXT, "The module's directory, Git URL or address in a registry."),
                    optional("version", ANY, "The allowed versions of a module in a registry. Otherwise a variable."))
            .withAttributes(META_ARGUMENTS);

    public static final Schema POLICY = CONDITION.withAttributes(List.of(
            DESCRIPTION,
            defaulted(
                    "enforcement",
                    new Type.OneOf(List.of("mandatory", "advisory")),
                    Values.text("mandatory"),
                    "Whether a violation stops the plan or only warns.")));

    public static final Schema CHECK =
            Schema.EMPTY.withBlock("assert", /* required= */ true, /* repeated= */ true, CONDITION);

    public static final Schema MOVED =
            Schema.of(required("from", TEXT, "The previous address."), required("to", TEXT, "The new address."));

    public static final Schema REMOVED = Schema.of(required("from", TEXT, "The address that leaves the topology."))
            .withBlock(
                    "lifecycle",
                    /* required= */ false,
                    /* repeated= */ false,
                    Schema.of(required("destroy", BOOL, "Whether to destroy the resource, or only forget it.")));

    public static final Schema IMPORT = Schema.of(
            required("to", TEXT, "The address of the resource."),
            required("id", TEXT, "The ID or name of the existing object."),
            FOR_EACH);

    public static final Schema TERRAFORM = Schema.of(
            optional("required_providers", ANY, "The source and version of each provider, by name."),
            optional("required_version", TEXT, "Ignored, because it is about Terraform."));

    public static final Schema PROVIDER =
            Schema.of(optional("alias", TEXT, "The name of a further configuration of this provider."));

    public static final Schema RESOURCE = Schema.of(
                    optional("provider", TEXT, "The provider configuration, such as aws.west."))
            .withAttributes(META_ARGUMENTS);

    private static final Schema KEY = Schema.of(
            optional("passphrase", TEXT, "The passphrase, from a sensitive variable."),
            optional("passphrase_file", TEXT, "A file that holds the passphrase."),
            optional("program", TEXTS, "A command that prints the key."));

    private LanguageBlocks() {}

    /** Returns the blocks that need no provider, each with a sentence that shows its form. */
    public static List<BlockEntry> all(List<BackendType> backends) {
        return List.of(
                new BlockEntry("skep", "The topology's name and state settings: skep { ... }", settings(backends)),
                new BlockEntry("variable", "An input, read as var.NAME: variable \"NAME\" { ... }", VARIABLE),
                new BlockEntry("locals", "Named values, read as local.NAME: locals { NAME = ... }", Schema.EMPTY),
                new BlockEntry("output", "A value to show after an apply: output \"NAME\" { ... }", OUTPUT),
                new BlockEntry(
                        "module",
                        "A call of a module, whose other arguments set its variables: module \"NAME\" { ... }\nThese ship with skep: "
                                + ModuleReference.SHIPPED
                                + String.join(", " + ModuleReference.SHIPPED, ShippedModules.names()),
                        MODULE),
                new BlockEntry("policy", "A rule that every plan must satisfy: policy \"NAME\" { ... }", POLICY),
                new BlockEntry("check", "Assertions that only warn: check \"NAME\" { ... }", CHECK),
                new BlockEntry("moved", "A resource that has a new address: moved { ... }", MOVED),
                new BlockEntry("removed", "A resource that leaves the topology: removed { ... }", REMOVED),
                new BlockEntry("import", "An existing object to bring under management: import { ... }", IMPORT),
                new BlockEntry("terraform", "The providers that the topology requires: terraform { ... }", TERRAFORM),
                new BlockEntry(
                        "lifecycle",
                        "In a resource's block, how it may be changed and replaced: lifecycle { ... }",
                        LIFECYCLE),
                new BlockEntry(
                        "dynamic",
                        "Repeats a nested block: dynamic \"TYPE\" { for_each = ...  content { ... } }",
                        DYNAMIC));
    }

    /** Returns the schema of the {@code skep} block. */
    public static Schema settings(List<BackendType> backends) {
        Schema state = Schema.EMPTY.withBlock(
                "encryption",
                /* required= */ false,
                /* repeated= */ false,
                KEY.withAttributes(List.of(optional("enforced", BOOL, "Whether to fail if there is no key.")))
                        .withBlock("fallback", /* required= */ false, /* repeated= */ true, KEY));
        for (BackendType backend : backends) {
            String meaning = "A setting of the " + backend.name() + " backend. See docs/guides/state.md.";
            List<Attribute> attributes = backend.attributes().stream()
                    .sorted()
                    .map(name -> backend.requiredAttributes().contains(name)
                            ? required(name, TEXT, meaning)
                            : optional(name, TEXT, meaning))
                    .toList();
            state = state.withBlock(
                    backend.name(),
                    /* required= */ false,
                    /* repeated= */ false,
                    Schema.EMPTY.withAttributes(attributes));
        }
        return Schema.of(
                        optional("name", TEXT, "The topology's name. Default: the name of its directory."),
                        optional(
                                Expiry.EXPIRES_AFTER,
                                new Type.Duration(),
                                "How long after the first apply the cluster expires."),
                        optional(
                                SkepBlockReader.TERRAFORM_FILES,
                                BOOL,
                                "Whether to read the directory's .tf and .tfvars files and TF_VAR_name too. Default: false."),
                        ACCEPT_WARNINGS)
                .withBlock("state", /* required= */ false, /* repeated= */ false, state);
    }
}
