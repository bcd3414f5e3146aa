package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.StateSettings.Encryption;
import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads the {@code skep { state { ... } }} block. The block is needed before the state or anything else is known, so
 * its expressions may reference only variables.
 */
public final class StateBlockReader {
    static final String BACKEND_FORM =
            "Configure the backend in `skep { state { s3 { ... } } }`. To list the backends, run `skep explain skep.state`.";

    private static final String ENCRYPTION = "encryption";
    private static final Set<String> KEY_ATTRIBUTES = Set.of("passphrase", "passphrase_file", "program");
    private static final Set<String> ENCRYPTION_ATTRIBUTES =
            Set.of("passphrase", "passphrase_file", "program", "enforced");

    private final EvaluationState evaluation;
    private final Scope scope;

    /** Creates a reader that evaluates expressions in a scope that contains only variables. */
    public StateBlockReader(EvaluationState evaluation, Scope scope) {
        this.evaluation = evaluation;
        this.scope = scope;
    }

    /** Returns the state settings in the given {@code skep} blocks, and reports any errors in them. */
    public StateSettings read(List<Block> skepBlocks, String topology, String workspace) {
        List<Block> stateBlocks = skepBlocks.stream()
                .flatMap(candidate -> candidate.body().blocks("state").stream())
                .toList();
        if (stateBlocks.isEmpty()) {
            return StateSettings.defaults(topology, workspace);
        }
        Block state = requireSingle(stateBlocks);
        state.body()
                .attributes()
                .forEach(attribute -> evaluation.report(Diagnostic.error(
                                "Unknown attribute",
                                "The \"state\" block accepts only nested blocks, not attributes.",
                                attribute.nameRange())
                        .withHint("Configure the backend as a block: state { postgres { url = ... } }")));
        List<Block> encryption = state.body().blocks(ENCRYPTION);
        List<Block> backends = state.body().blocks().stream()
                .filter(candidate -> !candidate.type().equals(ENCRYPTION))
                .toList();
        return new StateSettings(
                topology,
                workspace,
                backends.isEmpty() ? Optional.empty() : Optional.of(readBackend(requireSingle(backends))),
                encryption.isEmpty() ? Encryption.NONE : readEncryption(requireSingle(encryption)));
    }

    /** Returns the error for Terraform's {@code backend "TYPE"}, with skep's form of it. */
    static Diagnostic terraformBackend(Block block) {
        String type =
                block.labels().isEmpty() ? "s3" : block.labels().getFirst().text();
        String hint = switch (type) {
            case "local" -> "Remove it. Without a backend, the state is in the directory .skep.";
            case "s3", "http" -> backendForm(type);
            case "pg", "postgres" -> backendForm("postgres");
            default -> "skep has no such backend. " + BACKEND_FORM;
        };
        return Diagnostic.error(
                        "Unsupported Terraform feature", "skep does not support backend blocks.", block.header())
                .withHint(hint);
    }

    private static String backendForm(String type) {
        return "Configure the backend in skep's own block. To list its settings, run `skep explain skep.state." + type
                + "`.\n" + "  skep {\n    state {\n      " + type + " { ... }\n    }\n  }";
    }

    private Block requireSingle(List<Block> blocks) {
        blocks.stream()
                .skip(1)
                .forEach(duplicate -> evaluation.report(Diagnostic.error(
                        "Duplicate block", blocks.getFirst().title() + " is already declared.", duplicate.header())));
        return blocks.getFirst();
    }

    private StateSettings.BackendConfig readBackend(Block block) {
        if (block.type().equals("backend")) {
            evaluation.report(terraformBackend(block));
        }
        TreeMap<String, String> attributes = new TreeMap<>();
        block.body()
                .blocks()
                .forEach(nested -> evaluation.report(Diagnostic.error(
                        "Unknown block", block.title() + " does not accept nested blocks.", nested.header())));
        block.body()
                .attributes()
                .forEach(attribute -> readString(attribute, /* mustBeSensitive= */ false)
                        .ifPresent(text -> attributes.put(attribute.name(), text)));
        return new StateSettings.BackendConfig(block.type(), attributes);
    }

    private Encryption readEncryption(Block block) {
        AllowedNames.check(block, ENCRYPTION_ATTRIBUTES, Set.of("fallback"), evaluation);
        List<StateSettings.KeySource> fallbacks = new ArrayList<>();
        for (Block fallback : block.body().blocks("fallback")) {
            AllowedNames.check(fallback, KEY_ATTRIBUTES, Set.of(), evaluation);
            readKey(fallback).ifPresent(fallbacks::add);
        }
        boolean enforced =
                block.body().attribute("enforced").flatMap(this::readEnforced).orElse(false);
        return new Encryption(readKey(block), fallbacks, enforced);
    }

    private Optional<Boolean> readEnforced(AttributeSyntax attribute) {
        Optional<Value> value = evaluate(attribute)
                .map(OpaqueValues::reveal)
                .filter(candidate -> !(candidate instanceof Nothing || candidate instanceof Value.Later));
        Optional<Boolean> enforced = value.flatMap(Conversions::toBool).map(Bool::truth);
        if (value.isPresent() && enforced.isEmpty()) {
            evaluation.report(Diagnostic.error(
                    "Invalid value",
                    "\"enforced\" must be true or false.",
                    attribute.expression().range()));
        }
        return enforced;
    }

    private Optional<StateSettings.KeySource> readKey(Block block) {
        List<AttributeSyntax> keyAttributes = block.body().attributes().stream()
                .filter(attribute -> KEY_ATTRIBUTES.contains(attribute.name()))
                .toList();
        if (keyAttributes.size() > 1) {
            evaluation.report(Diagnostic.error(
                    "Conflicting key sources",
                    "Set only one of passphrase, passphrase_file and program.",
                    keyAttributes.get(1).nameRange()));
        }
        return keyAttributes.isEmpty() ? Optional.empty() : readKeyAttribute(keyAttributes.getFirst());
    }

    private Optional<StateSettings.KeySource> readKeyAttribute(AttributeSyntax attribute) {
        return switch (attribute.name()) {
            case "passphrase" ->
                readString(attribute, /* mustBeSensitive= */ true).map(StateSettings.KeySource.Passphrase::new);
            case "passphrase_file" ->
                readString(attribute, /* mustBeSensitive= */ false).map(StateSettings.KeySource.PassphraseFile::new);
            default -> readProgram(attribute);
        };
    }

    private Optional<StateSettings.KeySource> readProgram(AttributeSyntax attribute) {
        Optional<Value> value = evaluate(attribute)
                .filter(command -> !isUnknownToEditor(command) || FutureSecrets.isOrWillBeSecret(command));
        if (value.isPresent() && value.get() instanceof Items(List<Value> items)) {
            List<String> command = items.stream()
                    .filter(Text.class::isInstance)
                    .map(item -> ((Text) item).text())
                    .toList();
            if (!command.isEmpty() && command.size() == items.size()) {
                return Optional.of(new StateSettings.KeySource.Program(command));
            }
        }
        value.ifPresent(_ -> evaluation.report(Diagnostic.error(
                "Invalid program",
                "\"program\" must be a list of non-sensitive strings, as in program = [\"./key.sh\", \"shop\"].",
                attribute.expression().range())));
        return Optional.empty();
    }

    /**
     * Evaluates an attribute to a string, or returns empty if it is null or invalid.
     *
     * @param mustBeSensitive true if the value must be sensitive, because saved plans contain the topology's source; false if it
     *     must not be sensitive
     */
    private Optional<String> readString(AttributeSyntax attribute, boolean mustBeSensitive) {
        Optional<Value> value =
                evaluate(attribute).filter(candidate -> !(OpaqueValues.reveal(candidate) instanceof Nothing));
        if (value.isEmpty()) {
            return Optional.empty();
        }
        boolean isUnknown = isUnknownToEditor(value.get());
        // An unknown value may turn out sensitive without showing it, as trimspace(program(...)) does.
        boolean isSensitive = isUnknown
                ? mustBeSensitive || FutureSecrets.isOrWillBeSecret(value.get())
                : value.get() instanceof Secret;
        if (isSensitive != mustBeSensitive) {
            evaluation.report(
                    mustBeSensitive
                            ? Diagnostic.error(
                                            "Secret in the topology",
                                            "The passphrase must not be written in a topology file, because saved plans contain these files.",
                                            attribute.expression().range())
                                    .withHint(
                                            "Use a variable with sensitive = true, or remove the attribute and set SKEP_STATE_PASSPHRASE.")
                            : Diagnostic.error(
                                    "Unexpected sensitive value",
                                    "\"" + attribute.name() + "\" is shown in messages, so it cannot be sensitive.",
                                    attribute.expression().range()));
            return Optional.empty();
        }
        Optional<String> text =
                Conversions.toText(OpaqueValues.reveal(value.get())).map(Text::text);
        if (text.isEmpty() && !isUnknown) {
            evaluation.reportInvalid(
                    attribute, "\"" + attribute.name() + "\" must be a string that is known before the state is read.");
        }
        return text;
    }

    private Optional<Value> evaluate(AttributeSyntax attribute) {
        return evaluation.evaluate(attribute.expression(), scope);
    }

    /** Returns whether only the language server lacks a value, as it does that of an unset variable or a program. */
    private static boolean isUnknownToEditor(Value value) {
        return Inspection.hasUnknowns() && OpaqueValues.containsUnknown(value);
    }
}
