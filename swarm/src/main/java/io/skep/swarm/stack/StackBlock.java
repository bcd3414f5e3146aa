package io.skep.swarm.stack;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.SensitiveAttributes;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.secret.ClearSecrets;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.placement.DisposableData;
import io.skep.swarm.service.spec.ImagePolicy;
import io.skep.swarm.service.spec.ServiceSchema;
import io.skep.swarm.stack.adapt.Adaptation;
import io.skep.swarm.stack.adapt.AnonymousMounts;
import io.skep.swarm.stack.compose.variables.SensitiveMarks;
import io.skep.swarm.stack.compose.variables.UnknownMarks;
import io.skep.swarm.stack.convert.StackModel;
import io.skep.swarm.stack.convert.StackSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code stack "name" { compose = "..." }} block, which expands to the networks, secrets, configs and services that
 * its Compose files define.
 */
public final class StackBlock implements BlockType, BlockType.Generating, BlockType.Composite {

    private static final Type TEXT = new Type.Text();
    private static final Schema SCHEMA = Schema.of(
                    Attribute.required(
                            "compose",
                            new Type.Anything(),
                            "The path of a Compose file, or a list of paths. Later files override earlier ones."),
                    Attribute.optional(
                            "name",
                            new Type.Form(
                                    "[A-Za-z0-9][\\w-]*", "letters, digits, dashes and underscores, such as \"shop\""),
                            "The stack's name in Docker, with which the names of its resources start. Default: the block's label."),
                    Attribute.optional(
                                    "env_files",
                                    new Type.ListOf(TEXT, /* ordered= */ true),
                                    "The files with the variables for interpolation. Later files win. Default: .env beside the first Compose file, if it exists.")
                            .neededToPlan(),
                    Attribute.defaulted(
                            "environment",
                            new Type.MapOf(TEXT, /* shared= */ false),
                            Entries.NONE,
                            "Variables for interpolation. They take precedence over the environment and .env."),
                    Attribute.optional(
                                    "sensitive",
                                    new Type.ListOf(TEXT, /* ordered= */ false),
                                    "Variables of the environment, .env or an env_file to hide everywhere: also in an image or a name, and in logs even if the value is a plain word.")
                            .neededToPlan(),
                    Attribute.optional(
                                    "public_variables",
                                    new Type.ListOf(TEXT, /* ordered= */ false),
                                    "Variables of the environment, .env or an env_file that hold no password. Plans show their values, and states store them.")
                            .neededToPlan(),
                    Attribute.optional(
                                    "public_files",
                                    new Type.ListOf(TEXT, /* ordered= */ false),
                                    "Mounted files, or directories of them, that hold no password. Plans show their content, and states store it. Paths are relative to the topology.")
                            .neededToPlan(),
                    Attribute.defaulted(
                                    "profiles",
                                    new Type.ListOf(TEXT, /* ordered= */ false),
                                    Values.texts(List.of()),
                                    "The Compose profiles to enable.")
                            .assumedIfUnknown(),
                    AnonymousMounts.ATTRIBUTE,
                    DisposableData.ATTRIBUTE,
                    Attribute.defaulted(
                            "strict",
                            new Type.Bool(),
                            Values.bool(false),
                            "Whether Compose features that a swarm does not support are errors instead of warnings."),
                    Attribute.optional(
                                    "build",
                                    new Type.Bool(),
                                    "Whether skep builds the services that have a \"build\" key, and copies their images to the nodes. Default: true with an adapt block.")
                            .assumedIfUnknown(),
                    Attribute.optional(
                                    "build_host",
                                    new Type.Reference(Kinds.HOST),
                                    "The host whose engine builds the images. Default: the local engine.")
                            .neededToPlan(),
                    Attribute.optional(
                            "build_preload",
                            new Type.ListOf(TEXT, /* ordered= */ true),
                            "Image archives to load into the engine before it builds, such as base images."),
                    Attribute.optional(
                            "resolve_image",
                            new Type.OneOf(ImagePolicy.NAMES),
                            "The resolve_image of the services that have no pull_policy. Default: \"changed\"."),
                    Attribute.optional(
                                    ServiceSchema.KEEP_IMAGE,
                                    new Type.Bool(),
                                    "Whether every node keeps the images of the services that it could run. Default: false.")
                            .neededToPlan(),
                    Attribute.optional(
                            "wait", new Type.Duration(), "How long apply waits for a rollout that makes no progress."))
            .withBlock("update", /* required= */ false, /* repeated= */ false, ServiceSchema.STACK_UPDATE)
            .withBlock("adapt", /* required= */ false, /* repeated= */ false, Adaptation.SCHEMA);

    static final SpecReader<StackSpec> READER = SpecReader.of(StackSpec.class, SCHEMA);

    @Override
    public String name() {
        return "stack";
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public boolean consumesSensitive(String attribute) {
        return List.of(
                        "environment",
                        "wait",
                        "build_preload",
                        "profiles",
                        "strict",
                        "build",
                        "resolve_image",
                        ServiceSchema.KEEP_IMAGE,
                        "update")
                .contains(attribute);
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {

        Value environment = block.body().get("environment");
        // The whole environment is sensitive, and the stack loads only if its values are revealed.
        if (environment instanceof Value.Secret(Entries plain, var _)
                && !loadsWith(block, environment)
                && loadsWith(block, plain)) {
            return loadPartlyInClear(block, environment, plain);
        }
        return loadChecked(block);
    }

    /**
     * Loads a stack whose {@code environment} is sensitive as a whole, but has variables that skep must interpret, such
     * as a port. Those variables are used in clear, with a warning, and the others stay sensitive.
     */
    private static List<Resource> loadPartlyInClear(EvaluatedBlock block, Value environment, Entries plain) {
        TreeMap<String, Value> variables = new TreeMap<>(plain.entries());
        variables.replaceAll((name, value) -> {
            Value secret = OpaqueValues.entry(environment, name);
            return loadsWith(block, plain.with(name, secret)) ? secret : value;
        });
        variables.forEach((name, value) -> {
            if (!OpaqueValues.containsSecret(value)) {
                SensitiveAttributes.warn(block, "environment." + name);
            }
        });
        List<String> inClear = OpaqueValues.texts(new Entries(variables))
                .flatMap(SensitiveMarks::interpretations)
                .toList();
        return loadChecked(block.withBody(block.body().with("environment", new Entries(variables)))).stream()
                .map(resource -> ClearSecrets.mark(resource, inClear))
                .toList();
    }

    /** Returns whether the stack loads without errors with this environment. Reports nothing. */
    private static boolean loadsWith(EvaluatedBlock block, Value environment) {
        Diagnostics diagnostics = new Diagnostics();
        loadChecked(
                block.withBody(block.body().with("environment", environment)).withDiagnostics(diagnostics));
        return !diagnostics.hasErrors();
    }

    private static List<Resource> loadChecked(EvaluatedBlock block) {
        return block.body().get("adapt") instanceof Value.Nothing
                ? loadWithMarks(block)
                : new AdaptedLoad(block, StackBlock::loadWithMarks).resources();
    }

    /**
     * Loads the stack with marks, which are placeholder strings, in place of its sensitive and unknown variables. If a
     * sensitive variable was used, loads the stack again with the real values to check that the marks changed nothing.
     */
    private static List<Resource> loadWithMarks(EvaluatedBlock block) {
        SensitiveMarks marks = new SensitiveMarks(
                /* enabled= */ true, READER.read(block.body()).publicNames());
        UnknownMarks unknowns = new UnknownMarks(marks);
        Diagnostics diagnostics = new Diagnostics();
        List<Resource> resources = new StackReader(block.withDiagnostics(diagnostics), marks, unknowns).resources();
        diagnostics.forEach(
                diagnostic -> block.diagnostics().add(alsoAbout(block.address(), unknowns.explain(diagnostic))));
        if (marks.isUsed() && !diagnostics.hasErrors()) {
            List<Resource> expected = StackReader.quiet(block).resources();
            checkSubstitutions(resources, expected, block, unknowns);
        }
        return block.diagnostics().hasErrors() && marks.isUsed() ? List.of() : resources;
    }

    /**
     * Adds the stack to the resources that a warning is about, so that the stack's block can accept the warning. The
     * warning's location does not identify the block, because it lies in a Compose file.
     */
    private static Diagnostic alsoAbout(Address stack, Diagnostic diagnostic) {
        return diagnostic
                .tag()
                .map(tag -> {
                    List<String> resources = Stream.concat(Stream.of(stack.toString()), tag.resources().stream())
                            .toList();
                    return diagnostic.asWarning(tag.about(resources));
                })
                .orElse(diagnostic);
    }

    @Override
    public Map<Address, List<List<String>>> ignoredPaths(
            EvaluatedBlock block, List<Resource> resources, List<List<String>> entries, SourceRange range) {
        // An entry may name a service whose profile is not active.
        Supplier<List<Resource>> ofAllProfiles =
                () -> resources(block.withBody(block.body().with("profiles", Values.texts(List.of("*"))))
                        .withDiagnostics(new Diagnostics()));
        return new IgnoredServiceFields(StackReader.quiet(block).names(), SCHEMA, block.diagnostics(), range)
                .resolve(entries, resources, ofAllProfiles);
    }

    @Override
    public Set<String> namingAttributes() {
        return Set.of("name", "compose");
    }

    @Override
    public Map<String, Map<String, Part>> heldParts(EvaluatedBlock block, List<Resource> stored) {
        return new HeldStack(block, stored).parts();
    }

    @Override
    public Map<String, String> sections() {
        return StackParts.SECTIONS;
    }

    @Override
    public Map<String, Map<String, Part>> parts(EvaluatedBlock block, List<Resource> resources) {
        StackModel stack = StackReader.quiet(block).model().orElseThrow();
        return new StackParts(stack.model(), stack.names(), resources).bySection();
    }

    /**
     * Returns the instance of a stack block that a resource belongs to, by the label with its stack's name in Docker.
     */
    @Override
    public Optional<Address> instanceOf(DeclaredBlock block, Address resource, Entries spec) {
        return RenamedStacks.namespaceOf(spec)
                .flatMap(namespace -> block.name() instanceof Value.Nothing
                        ? instanceByLabel(block, resource, namespace)
                        : instanceByName(block, namespace));
    }

    /** Without a {@code name}, a stack is called {@code shop}, and an instance of it {@code shop-KEY}. */
    private static Optional<Address> instanceByLabel(DeclaredBlock block, Address resource, String namespace) {
        Address stack = block.address().block().withModule(resource.module());
        String name = ObjectNames.dockerName(stack);
        if (namespace.startsWith(name + "-")) {
            return Optional.of(stack.instance(namespace.substring(name.length() + 1)));
        }
        return namespace.equals(name) ? Optional.of(stack) : Optional.empty();
    }

    /** A {@code *} in the block's name matches any text. */
    private static Optional<Address> instanceByName(DeclaredBlock block, String namespace) {
        boolean matches = Values.revealed(block.name()) instanceof Value.Text(String name)
                && namespace.matches(Pattern.quote(name).replace("*", "\\E.*\\Q"));
        return matches ? Optional.of(block.address()) : Optional.empty();
    }

    /**
     * Applies {@code prevent_destroy} only to the stack's services. Its secrets, configs and images must stay
     * replaceable, because they are replaced whenever their content changes.
     */
    @Override
    public boolean isMain(Address resource) {
        return resource.is(Kinds.SERVICE);
    }

    /**
     * Refuses a sensitive variable where the Compose loader would have to interpret its value or show it, as in a name, a
     * key or a command that is split into words. It finds those places by comparing the stack that was loaded with marks
     * to the one that was loaded with the values.
     */
    private static void checkSubstitutions(
            List<Resource> marked, List<Resource> expected, EvaluatedBlock block, UnknownMarks marks) {
        Map<Address, Entries> specs = new TreeMap<>();
        expected.forEach(resource -> specs.put(resource.address(), resource.spec()));
        for (Resource resource : marked) {
            Entries spec = specs.remove(resource.address());
            Optional<String> attribute = spec == null ? Optional.of("name") : firstDifference(resource.spec(), spec);
            if (attribute.isPresent()) {
                block.diagnostics()
                        .add(marks.explain(
                                sensitiveError("\"" + attribute.get() + "\" of " + resource.address(), block)));
                return;
            }
        }
        if (!specs.isEmpty()) {
            block.diagnostics().add(sensitiveError("Which resources the stack has", block));
        }
    }

    private static Optional<String> firstDifference(Entries marked, Entries expected) {
        return marked.overlaidWith(expected).entries().keySet().stream()
                .filter(name -> !name.equals(OutsideValues.ATTRIBUTE))
                .filter(name -> !comparable(marked.get(name)).equals(comparable(expected.get(name))))
                .findFirst();
    }

    /**
     * Returns a value in a form that is the same for both loads of a stack. Secrets are revealed. Lists are sorted,
     * because a secret sorts differently from its content. All unknown values become equal, because the secrets inside
     * them cannot be revealed.
     */
    private static Value comparable(Value value) {
        if (value instanceof Value.Later) {
            return OpaqueValues.UNKNOWN;
        }
        Value revealed = OpaqueValues.mapElements(Values.revealed(value), StackBlock::comparable);
        return revealed instanceof Items(var items)
                ? new Items(items.stream()
                        .sorted(Comparator.comparing(ValuePrinter::print))
                        .toList())
                : revealed;
    }

    private static Diagnostic sensitiveError(String subject, EvaluatedBlock block) {
        return Diagnostic.error(
                        "Sensitive value not allowed",
                        subject + " depends on a sensitive variable that skep would have to show or interpret.",
                        block.rangeOf("environment"))
                .withHint("Use the variable only inside values, and write a command as a list."
                        + " If it is no secret, pass it with nonsensitive(...).");
    }
}
