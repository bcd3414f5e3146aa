package io.skep.cli.differential;

import io.skep.cli.differential.GeneratedConfiguration.Edit;
import io.skep.cli.differential.GeneratedConfiguration.ExtraProvider;
import io.skep.cli.differential.Grammar.Reference;
import io.skep.cli.differential.Grammar.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Generates the blocks of one module. Each block refers only to earlier ones, so there is no cycle. What later blocks rely on, such
 * as a block's type, comes from a slot that no edit changes.
 */
final class GeneratedModule {
    private static final int DEPTH = 2;

    private enum Repeat {
        ONCE,
        COUNT,
        FOR_EACH
    }

    /** A block's {@code count} or {@code for_each}, the scope inside the block, and a template for the instance's key. */
    private record Repetition(Repeat repeat, String argument, Scope scope, String key) {}

    private record Block(String address, Repeat repeat) {
        /** skep hides what a provider computes from a key. */
        boolean hasPlainId() {
            return !address.startsWith("tls_");
        }
    }

    private final GeneratedConfiguration configuration;
    private final Revisions revisions;
    private final Grammar grammar;
    private final String path;
    private final StringBuilder text = new StringBuilder();
    private final List<Block> resources = new ArrayList<>();
    private final List<Reference> outputs = new ArrayList<>();
    private final Scope variables;
    private Scope scope;

    /** The path is empty for the root module, and otherwise its directory, with a slash at the end. */
    GeneratedModule(GeneratedConfiguration configuration, String path, Scope variables) {
        this.configuration = configuration;
        this.revisions = configuration.revisions;
        this.grammar = configuration.grammar;
        this.path = path;
        this.variables = variables;
        this.scope = variables;
        if (configuration.provider != ExtraProvider.NONE) {
            text.append(
                    "terraform {\nrequired_providers {\n%1$s = { source = \"registry.terraform.io/hashicorp/%1$s\" }\n}\n}\n"
                            .formatted(configuration.provider.name().toLowerCase(Locale.ROOT)));
        }
        RandomGenerator random = revisions.random(path + "blocks");
        int blocks = path.isEmpty() ? 9 : 4;
        for (int index = 0; index < blocks; index++) {
            addBlock(index, index == 0 ? 0 : random.nextInt(10));
        }
        addSpare();
        for (int index = 0; index < (path.isEmpty() ? 10 : 2); index++) {
            String type = Grammar.pick(Grammar.TYPES, random);
            text.append("output \"o%d\" { value = %s }\n".formatted(index, expression("o" + index, type, scope)));
            outputs.add(new Reference(type, "o" + index, false));
        }
    }

    String text() {
        return text.toString();
    }

    private void addBlock(int index, int kind) {
        boolean mayNest = path.chars().filter(letter -> letter == '/').count() < 2;
        if (kind == 9 || (kind == 8 && configuration.provider == ExtraProvider.NONE)) {
            addLocal("l" + index);
        } else if (kind == 7 && mayNest) {
            addCall("m" + index);
        } else if (kind >= 5 && configuration.provider == ExtraProvider.LOCAL) {
            addFile("f" + index);
        } else if (kind >= 3 && configuration.provider == ExtraProvider.LOCAL) {
            addDataSource("d" + index);
        } else if (kind >= 5 && configuration.provider == ExtraProvider.TLS) {
            addRequest("t" + index);
        } else if (kind == 6 && path.isEmpty()) {
            addCall("m" + index);
        } else {
            addData("r" + index);
        }
    }

    private void addLocal(String name) {
        RandomGenerator random = revisions.random(path + name);
        String type = Grammar.pick(Grammar.TYPES, random);
        boolean known = random.nextInt(3) == 0;
        text.append("locals { %s = %s }\n".formatted(name, expression(name, type, scope.onlyKnownIf(known))));
        scope = scope.with(type, "local." + name, known);
    }

    private void addData(String name) {
        RandomGenerator random = revisions.random(path + name);
        Repetition repetition = repetition(name, random);
        String type = repetition.repeat() == Repeat.ONCE ? Grammar.pick(Grammar.TYPES, random) : "string";
        boolean known = random.nextInt(3) == 0;
        String address = renamed("terraform_data.", name);
        String body = "input = " + expression(name, type, repetition.scope().onlyKnownIf(known)) + "\n";
        int trigger = random.nextInt(6);
        if (trigger < 2) {
            body += "triggers_replace = " + expression(name + " trigger", "string", repetition.scope()) + "\n";
        } else if (trigger == 2 && !resources.isEmpty()) {
            Block other = Grammar.pick(resources, random);
            String all = other.repeat() == Repeat.FOR_EACH ? "values(" + other.address() + ")" : other.address();
            body += other.hasPlainId() ? "triggers_replace = join(\",\", %s[*].id)\n".formatted(all) : "";
        }
        addResource(name, address, repetition, body, List.of("input", "triggers_replace"));
        export(address, repetition.repeat(), "input", type, known);
        export(address, repetition.repeat(), "output", type, false);
    }

    private void addFile(String name) {
        Repetition repetition = repetition(name, revisions.random(path + name));
        configuration.editable(Edit.FAILURE, path + name + " failure");
        String directory = revisions.of(path + name + " failure") % 2 == 0 ? "out" : "blocked";
        String address = renamed("local_file.", name);
        String body = "filename = \"%s/${local.path}-%s-%s\"\ncontent = %s\n"
                .formatted(directory, name, repetition.key(), expression(name, "string", repetition.scope()));
        addResource(name, address, repetition, body, List.of("content"));
        export(address, repetition.repeat(), "content", "string", false);
        export(address, repetition.repeat(), "content_md5", "string", false);
    }

    private void addDataSource(String name) {
        RandomGenerator random = revisions.random(path + name);
        // A reference to a resource with a pending change would put off the read.
        boolean known = random.nextBoolean();
        Repetition repetition =
                known ? new Repetition(Repeat.ONCE, "", variables.onlyKnown(), "") : repetition(name, random);
        text.append("data \"local_file\" \"%s\" {\n%sfilename = %s ? \"one.txt\" : \"two.txt\"\n%s}\n"
                .formatted(
                        name,
                        repetition.argument(),
                        expression(name, "bool", repetition.scope()),
                        known ? "" : dependsOn(name)));
        export("data.local_file." + name, repetition.repeat(), "content", "string", known);
        if (repetition.repeat() == Repeat.ONCE) {
            scope = scope.with("list", "split(\",\", data.local_file.%s.content)".formatted(name), known);
        }
    }

    private void addRequest(String name) {
        Repetition repetition = repetition(name, revisions.random(path + name));
        String address = renamed("tls_cert_request.", name);
        Scope inner = repetition.scope().with("string", "subject.value", false);
        text.append("resource \"tls_private_key\" \"%s\" { algorithm = \"ED25519\" }\n".formatted(name));
        String body = """
                private_key_pem = tls_private_key.%s.private_key_pem
                dynamic "subject" {
                for_each = %s
                content {
                common_name = "n${subject.value}"
                street_address = %s
                }
                }
                """.formatted(
                name, expression(name + " subject", "subject", repetition.scope()), expression(name, "list", inner));
        addResource(name, address, repetition, body, List.of("subject"));
        if (repetition.repeat() == Repeat.ONCE) {
            scope = scope.with("list", address + ".subject[*].common_name", false);
        }
    }

    /** Adds a resource that nothing refers to, so that edits can remove it, or move it between kinds of keys. */
    private void addSpare() {
        configuration.editable(Edit.PRESENCE, path + "spare presence");
        configuration.editable(Edit.MOVE, path + "spare keys");
        int keys = revisions.of(path + "spare keys");
        if (revisions.of(path + "spare presence") % 2 == 0) {
            String argument = keys == 0 ? "" : keys == 1 ? "count = 2\n" : "for_each = toset([\"a\", \"b\"])\n";
            text.append("resource \"terraform_data\" \"spare\" {\n%sinput = %s\n}\n"
                    .formatted(argument, expression("spare", "string", scope)));
            if (keys > 1) {
                text.append("moved {\nfrom = terraform_data.spare[0]\nto = terraform_data.spare[\"a\"]\n}\n");
            }
        }
    }

    private void addCall(String name) {
        RandomGenerator random = revisions.random(path + name);
        Repetition repetition = repetition(name, random);
        StringBuilder declarations = new StringBuilder("variable \"path\" {}\nlocals { path = var.path }\n");
        StringBuilder arguments = new StringBuilder();
        Scope inputs = Scope.EMPTY;
        for (String variable : List.of("v0", "v1", "v2", "v3")) {
            String type = Grammar.pick(Grammar.TYPES, random);
            boolean known = random.nextInt(3) == 0;
            String[] parts = grammar.alternative(type + " variable", random).split(" ⇐ ", 2);
            declarations.append("variable \"%s\" {\n%s\n%s}\n"
                    .formatted(variable, parts[0].replace("NAME", variable), validation(name, variable)));
            RandomGenerator slot = configuration.editable(Edit.EXPRESSION, path + name + " " + variable);
            arguments.append("%s = %s\n"
                    .formatted(
                            variable, grammar.fill(parts[1], repetition.scope().onlyKnownIf(known), 1, slot)));
            inputs = inputs.with(type, "var." + variable, known);
        }
        GeneratedModule child = new GeneratedModule(configuration, path + name + "/", inputs);
        configuration.addFile(path + name + "/main.tf", declarations + child.text());
        // OpenTofu installs modules again only when the root's calls change.
        String address = path.isEmpty() ? renamed("module.", name) : "module." + name;
        text.append("module \"%s\" {\nsource = \"./%s\"\n%spath = \"${local.path}-%s-%s\"\n%s%s}\n"
                .formatted(
                        address.substring("module.".length()),
                        name,
                        repetition.argument(),
                        name,
                        repetition.key(),
                        arguments,
                        dependsOn(name)));
        child.outputs.forEach(output -> export(address, repetition.repeat(), output.text(), output.type(), false));
    }

    private void addResource(String name, String address, Repetition repetition, String body, List<String> ignorable) {
        text.append("resource \"%s\" {\n%s%s%s%s}\n"
                .formatted(
                        address.replace(".", "\" \""),
                        repetition.argument(),
                        body,
                        dependsOn(name),
                        lifecycle(name, repetition, ignorable)));
        resources.add(new Block(address, repetition.repeat()));
        if (repetition.repeat() != Repeat.ONCE) {
            scope = scope.with("number", "length(" + address + ")", true);
        }
        if (repetition.repeat() == Repeat.FOR_EACH) {
            scope = scope.with("list", "keys(" + address + ")", true);
        }
    }

    /** Lets later blocks use an attribute of all instances of a block. */
    private void export(String address, Repeat repeat, String attribute, String type, boolean known) {
        if (repeat == Repeat.ONCE) {
            scope = scope.with(type, address + "." + attribute, known);
        } else if (!type.equals("string")) {
            scope = scope.with("list", "[for item in %s : jsonencode(item.%s)]".formatted(address, attribute), known);
        } else if (repeat == Repeat.COUNT) {
            scope = scope.with("list", "(%s[*].%s)".formatted(address, attribute), known)
                    .with("string", "try(%s[0].%s, \"none\")".formatted(address, attribute), known);
        } else {
            scope = scope.with("map", "{ for key, item in %s : key => item.%s }".formatted(address, attribute), known);
        }
    }

    /** At first a block repeats over what every plan knows. An edit may take anything, which both tools may have to refuse. */
    private Repetition repetition(String name, RandomGenerator fixed) {
        Repeat repeat = Grammar.pick(List.of(Repeat.ONCE, Repeat.ONCE, Repeat.COUNT, Repeat.FOR_EACH), fixed);
        if (repeat == Repeat.ONCE) {
            return new Repetition(repeat, "", scope, "");
        }
        String slot = path + name + " repetition";
        RandomGenerator random = configuration.editable(Edit.REPETITION, slot);
        boolean safe = revisions.of(slot) == 0 || random.nextBoolean();
        if (repeat == Repeat.COUNT) {
            String count = grammar.expression("count", scope.onlyKnownIf(safe), DEPTH, random);
            Scope inner = scope.with("number", "count.index", true).with("string", "\"i${count.index}\"", true);
            return new Repetition(repeat, "count = " + count + "\n", inner, "${count.index}");
        }
        List<Block> keyed = resources.stream()
                .filter(block -> block.repeat() == Repeat.FOR_EACH && block.hasPlainId())
                .toList();
        boolean chained = !keyed.isEmpty() && fixed.nextInt(3) == 0;
        String collection = chained
                ? Grammar.pick(keyed, random).address()
                : grammar.expression(safe ? "for_each with known keys" : "for_each", scope, DEPTH, random);
        Scope inner = scope.with("string", "each.key", true)
                .with("string", chained ? "tostring(length(each.value.id) > 0)" : "each.value", false);
        return new Repetition(repeat, "for_each = " + collection + "\n", inner, "${md5(each.key)}");
    }

    private String lifecycle(String name, Repetition repetition, List<String> ignorable) {
        String slot = path + name + " lifecycle";
        RandomGenerator random = configuration.editable(Edit.LIFECYCLE, slot);
        boolean edited = revisions.of(slot) > 0;
        List<String> settings = new ArrayList<>();
        if (random.nextInt(5) == 0) {
            settings.add("create_before_destroy = true");
            configuration.addCreateBeforeDestroy(path + name);
        }
        if (random.nextInt(8) == 0) {
            settings.add("ignore_changes = "
                    + (random.nextInt(4) == 0 ? "all" : "[" + Grammar.pick(ignorable, random) + "]"));
        }
        if (random.nextInt(edited ? 6 : 40) == 0) {
            settings.add("prevent_destroy = true");
        }
        // OpenTofu fails if the trigger has no instance, so only an edit risks that.
        List<Block> triggers = resources.stream()
                .filter(block -> edited || block.repeat() == Repeat.ONCE)
                .toList();
        if (random.nextInt(4) == 0 && !triggers.isEmpty()) {
            Block other = Grammar.pick(triggers, random);
            boolean attribute = other.repeat() == Repeat.ONCE
                    && other.address().startsWith("terraform_data")
                    && random.nextBoolean();
            settings.add("replace_triggered_by = [%s%s]"
                    .formatted(
                            other.address(),
                            attribute ? Grammar.pick(List.of(".id", ".input", ".output"), random) : ""));
        }
        condition(name, repetition.scope()).ifPresent(settings::add);
        return settings.isEmpty() ? "" : "lifecycle {\n" + String.join("\n", settings) + "\n}\n";
    }

    private Optional<String> condition(String name, Scope visible) {
        String slot = path + name + " condition";
        RandomGenerator random = configuration.editable(Edit.CONDITION, slot);
        boolean edited = revisions.of(slot) > 0;
        if (!edited && random.nextInt(10) > 0) {
            return Optional.empty();
        }
        boolean after = random.nextBoolean();
        String test = grammar.expression(
                edited ? "risky condition" : "condition",
                after ? visible.with("bool", "(self.id != \"\")", false) : visible,
                DEPTH,
                random);
        // OpenTofu refuses a condition without a reference.
        return Optional.of("%s {\ncondition = local.path == \"\" || %s\nerror_message = \"Rule broken.\"\n}"
                .formatted(after ? "postcondition" : "precondition", test));
    }

    /** Returns a rule that an edit has added, and that one value in three breaks. */
    private String validation(String name, String variable) {
        String slot = path + name + " " + variable + " validation";
        int remainder = configuration.editable(Edit.CONDITION, slot).nextInt(3);
        return revisions.of(slot) == 0
                ? ""
                : "validation {\ncondition = length(jsonencode(var.%s)) %% 3 != %d\nerror_message = \"Rule broken.\"\n}\n"
                        .formatted(variable, remainder);
    }

    private String dependsOn(String name) {
        String slot = path + name + " depends_on";
        RandomGenerator random = configuration.editable(Edit.LIFECYCLE, slot);
        return !resources.isEmpty() && random.nextInt(revisions.of(slot) > 0 ? 2 : 10) == 0
                ? "depends_on = [" + Grammar.pick(resources, random).address() + "]\n"
                : "";
    }

    /** Returns a block's address, and adds a {@code moved} block for each time that an edit has renamed it. */
    private String renamed(String prefix, String name) {
        configuration.editable(Edit.MOVE, path + name + " name");
        String address = prefix + name;
        for (int move = 0; move < revisions.of(path + name + " name"); move++) {
            text.append("moved {\nfrom = %s\nto = %sx\n}\n".formatted(address, address));
            address += "x";
        }
        return address;
    }

    /** Returns an address as it was before any edit renamed a block in it. */
    static String withoutRenames(String address) {
        return address.replaceAll("(\\.[a-z]\\d)x+", "$1");
    }

    private String expression(String name, String section, Scope visible) {
        return grammar.expression(
                section, visible, DEPTH, configuration.editable(Edit.EXPRESSION, path + name + " value"));
    }
}
