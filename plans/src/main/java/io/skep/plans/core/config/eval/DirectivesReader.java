package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Directives.Check;
import io.skep.plans.core.config.Directives.Import;
import io.skep.plans.core.config.Directives.Move;
import io.skep.plans.core.config.Directives.Removal;
import io.skep.plans.core.config.blocks.AddressReader;
import io.skep.plans.core.config.blocks.AddressReader.ReferenceTarget;
import io.skep.plans.core.config.blocks.ConditionReader;
import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.core.model.Condition;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads the {@code moved}, {@code removed}, {@code import} and {@code check} blocks and the output preconditions of one
 * module.
 */
final class DirectivesReader {

    private final EvaluationState evaluation;
    private final AddressReader addressReader;
    private final Scope scope;
    private final ModuleLocation location;
    private final DirectiveCollector collector;

    /** Collects the directives of all modules. */
    static final class DirectiveCollector {
        private final SortedMap<String, Entries> moduleInputs = new TreeMap<>();
        private final List<Move> moves = new ArrayList<>();
        private final List<Removal> removals = new ArrayList<>();
        private final SortedMap<Address, Import> imports = new TreeMap<>();
        private final List<Check> checks = new ArrayList<>();
        private final List<Check> outputPreconditions = new ArrayList<>();

        void addModuleInputs(String module, Entries inputs) {
            moduleInputs.put(module, inputs);
        }

        Directives toDirectives(
                SortedMap<Address, Lifecycle> lifecycles,
                List<DeclaredBlock> blocks,
                SortedMap<Address, Address> generators,
                List<Directives.Provisioner> provisioners,
                List<Directives.FormerMove> formerMoves) {
            return new Directives(
                    lifecycles,
                    moves,
                    removals,
                    imports,
                    checks,
                    outputPreconditions,
                    blocks,
                    generators,
                    provisioners,
                    formerMoves,
                    moduleInputs,
                    /* held= */ new TreeSet<>());
        }
    }

    DirectivesReader(
            EvaluationState evaluation,
            AddressReader addressReader,
            Scope scope,
            ModuleLocation location,
            DirectiveCollector collector) {
        this.location = location;
        this.collector = collector;
        this.evaluation = evaluation;
        this.addressReader = addressReader;
        this.scope = scope;
    }

    /** Reads the unlabeled directive blocks, the named {@code check} blocks and the preconditions of the outputs. */
    void read(List<Block> blocks, SortedMap<String, Block> checkBlocks, SortedMap<String, Block> outputs) {
        for (Block block : blocks) {
            evaluation.attemptAction(Address.of(block.type(), "block"), () -> {
                switch (block.type()) {
                    case "moved" -> readMoved(block);
                    case "removed" -> readRemoved(block);
                    default -> readImport(block);
                }
            });
        }
        outputs.forEach((name, block) ->
                evaluation.attemptAction(location.address("output", name), () -> readOutputPreconditions(name, block)));
        checkBlocks.forEach((name, block) -> {
            AllowedNames.check(block, Set.of(), Set.of("assert", Kinds.DATA), evaluation);
            block.body()
                    .blocks(Kinds.DATA)
                    .forEach(data -> evaluation.report(Diagnostic.error(
                                    "Unsupported Terraform feature",
                                    "skep does not support a data block inside a check block.",
                                    data.header())
                            .withHint("Move it to the top level.")));
            if (block.body().blocks("assert").isEmpty()) {
                evaluation.report(Diagnostic.error(
                        "Missing block", "A check block requires at least one assert { ... } block.", block.header()));
            }
            evaluation.attemptAction(
                    location.address("check", name),
                    () -> collector.checks.add(new Check(
                            location.qualify(name), new ConditionReader(evaluation).readAll(block, "assert", scope))));
        });
    }

    /** Reads only the {@code moved} blocks, and returns the moves collected so far. */
    List<Move> readMoves(List<Block> blocks) {
        read(blocks.stream().filter(block -> block.type().equals("moved")).toList(), new TreeMap<>(), new TreeMap<>());
        return collector.moves;
    }

    private void readOutputPreconditions(String name, Block block) {
        List<Condition> conditions = new ConditionReader(evaluation).readAll(block, "precondition", scope);
        if (!conditions.isEmpty()) {
            collector.outputPreconditions.add(new Check(location.qualify("output." + name), conditions));
        }
    }

    private void readMoved(Block block) {
        AllowedNames.check(block, Set.of("from", "to"), Set.of(), evaluation);
        if (isModuleAddress(block, "from") || isModuleAddress(block, "to")) {
            readMovedModule(block);
            return;
        }
        Optional<ReferenceTarget> from = readTarget(block, "from", scope);
        Optional<ReferenceTarget> to = readTarget(block, "to", scope);
        if (from.isEmpty() || to.isEmpty()) {
            return;
        }
        String sourceLocation = block.header().toString();
        if (!Kinds.canMove(from.get().type().name(), to.get().type().name())) {
            reportInvalid(
                    "Cannot move a resource of type " + from.get().type().name() + " to an address of type "
                            + to.get().type().name() + ".",
                    block);
        } else if (from.get().address().equals(to.get().address())) {
            reportInvalid("Cannot move " + from.get().address() + " to itself.", block);
        } else if (Kinds.isProviderResource(from.get().address().kind())) {
            collector.moves.add(new Move(from.get().address(), to.get().address(), sourceLocation));
        } else {
            // One block may declare several resources, such as a host with its engine and node. They move together.
            from.get()
                    .type()
                    .kinds()
                    .forEach(kind -> collector.moves.add(new Move(
                            from.get().address().as(kind), to.get().address().as(kind), sourceLocation)));
        }
    }

    private void readMovedModule(Block block) {
        Optional<Address> from = readModuleAddress(block, "from");
        Optional<Address> to = readModuleAddress(block, "to");
        if (from.isEmpty() || to.isEmpty()) {
            return;
        }
        if (from.equals(to) || to.get().isInModule(from.get().toString())) {
            reportInvalid("Cannot move " + from.get() + (from.equals(to) ? " to" : " into") + " itself.", block);
        } else {
            collector.moves.add(new Move(from.get(), to.get(), block.header().toString()));
        }
    }

    private boolean isModuleAddress(Block block, String name) {
        return block.body()
                .attribute(name)
                .filter(attribute -> addressReader.isModule(attribute.expression()))
                .isPresent();
    }

    private Optional<Address> readModuleAddress(Block block, String name) {
        Optional<Expression> expression = requireAttribute(block, name).map(AttributeSyntax::expression);
        if (expression.isPresent() && !addressReader.isModule(expression.get())) {
            reportInvalid(
                    "A module can be moved only to another module, but \"" + name + "\" is not a module address.",
                    block);
            return Optional.empty();
        }
        return expression.flatMap(moduleExpression -> addressReader.readModuleAddress(moduleExpression, scope));
    }

    private void readRemoved(Block block) {
        AllowedNames.check(block, Set.of("from"), Set.of(LifecycleReader.BLOCK_TYPE), evaluation);
        boolean destroy = true;
        for (Block lifecycle : block.body().blocks(LifecycleReader.BLOCK_TYPE)) {
            AllowedNames.check(lifecycle, Set.of("destroy"), Set.of(), evaluation);
            Optional<AttributeSyntax> attribute = lifecycle.body().attribute("destroy");
            if (attribute.isPresent() && attribute.get().expression() instanceof Literal.Bool(boolean literal, var _)) {
                destroy = literal;
            } else {
                reportInvalid("\"destroy\" must be true or false.", lifecycle);
            }
        }
        boolean ambiguous = block.body().blocks(LifecycleReader.BLOCK_TYPE).isEmpty()
                && block.header().isInTerraformFile();
        for (Address address : removedAddresses(block)) {
            collector.removals.add(
                    new Removal(address, destroy, ambiguous, block.header().toString()));
        }
    }

    private List<Address> removedAddresses(Block block) {
        if (isModuleAddress(block, "from")) {
            return readModuleAddress(block, "from").stream().toList();
        }
        return readTarget(block, "from", scope).stream()
                .flatMap(from -> from.type().kinds().stream().map(from.address()::as))
                .toList();
    }

    private void readImport(Block block) {
        AllowedNames.check(block, Set.of("to", "id", "identity", "for_each"), Set.of(), evaluation);
        Repetition repetition = new Repetition(evaluation);
        repetition
                .expand(block, Address.of("import", "import"), scope)
                .ifPresent(iterations -> iterations.forEach(iteration -> {
                    Optional<ReferenceTarget> to = readTarget(block, "to", iteration.scope());
                    Optional<Import> read = block.body().attribute("identity").isPresent()
                            ? readIdentity(block, to, iteration.scope())
                                    .map(id -> new Import(id, block.header().toString()))
                            : readId(block, to, iteration.scope());
                    if (to.isPresent() && read.isPresent()) {
                        Import existing = collector.imports.put(to.get().address(), read.get());
                        if (existing != null) {
                            reportInvalid(
                                    to.get().address() + " is already imported at " + existing.location() + ".", block);
                        }
                    }
                }));
    }

    private Optional<Import> readId(Block block, Optional<ReferenceTarget> to, Scope iteration) {
        Optional<Value> value = requireAttribute(block, "id")
                .flatMap(attribute -> evaluation.evaluateKnown(attribute.expression(), iteration));
        boolean isSensitive = value.filter(OpaqueValues::isSecret).isPresent();
        if (isSensitive
                && to.filter(target ->
                                !Kinds.isProviderResource(target.address().kind()))
                        .isPresent()) {
            reportInvalid(
                    "\"id\" can be sensitive only for a provider's resource. skep shows and stores the IDs of its own.",
                    block);
            return Optional.empty();
        }
        Optional<Import> read = value.map(OpaqueValues::reveal)
                .filter(id -> !(id instanceof Value.Later))
                .flatMap(Conversions::toText)
                .map(id -> new Import(id.text(), isSensitive, block.header().toString()));
        if (read.isEmpty()) {
            reportInvalid("\"id\" must be a string that is known at plan time.", block);
        }
        return read;
    }

    private Optional<String> readIdentity(Block block, Optional<ReferenceTarget> to, Scope iteration) {
        if (block.body().attribute("id").isPresent()
                || to.filter(target ->
                                !Kinds.isProviderResource(target.address().kind()))
                        .isPresent()) {
            reportInvalid("\"identity\" takes the place of \"id\", and only for a provider's resource.", block);
            return Optional.empty();
        }
        Optional<String> id = requireAttribute(block, "identity")
                .flatMap(attribute ->
                        evaluation.evaluateKnown(attribute.expression(), iteration, OpaqueValues::containsUnknown))
                .filter(value -> value instanceof Value.Entries
                        && !OpaqueValues.containsUnknown(value)
                        && !OpaqueValues.containsSecret(value))
                .map(value -> Import.IDENTITY + JsonEncoder.encode(value));
        if (id.isEmpty()) {
            reportInvalid("\"identity\" must be an object that is known at plan time, and not sensitive.", block);
        }
        return id;
    }

    /**
     * Reads an attribute that must be the address of a resource. Reports an error and returns empty
     * if it is not.
     */
    private Optional<ReferenceTarget> readTarget(Block block, String name, Scope addressScope) {
        Optional<ReferenceTarget> target = requireAttribute(block, name)
                .flatMap(attribute -> addressReader.read(attribute.expression(), addressScope));
        if (target.isPresent() && !target.get().attributePath().isEmpty()) {
            reportInvalid("\"" + name + "\" must refer to a resource, not to one of its attributes.", block);
            return Optional.empty();
        }
        // A block's primary resource is the one of the block's own kind: host.web, but not
        // engine.web. Only an import may name the others.
        boolean isPrimaryResource = target.filter(resource ->
                        !resource.address().kind().equals(resource.type().kind()))
                .isEmpty();
        if (!isPrimaryResource && !block.type().equals("import")) {
            reportInvalid(
                    target.get().address() + " belongs to the "
                            + target.get().type().name()
                            + " block that declares it. Use the address of that block instead.",
                    block);
            return Optional.empty();
        }
        return target;
    }

    private Optional<AttributeSyntax> requireAttribute(Block block, String name) {
        Optional<AttributeSyntax> attribute = block.body().attribute(name);
        if (attribute.isEmpty()) {
            evaluation.report(Diagnostic.error(
                    "Missing attribute",
                    "The \"" + block.type() + "\" block requires the attribute \"" + name + "\".",
                    block.header()));
        }
        return attribute;
    }

    private void reportInvalid(String detail, Block block) {
        evaluation.report(Diagnostic.error("Invalid " + block.type() + " block", detail, block.header()));
    }
}
