package io.skep.plans.core.config;

import io.skep.plans.core.model.Condition;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.PlanWarnings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The parts of a topology that control how resources change: lifecycles, moves, removals, imports
 * and checks. Immutable. An address without a key applies to all instances of its block.
 *
 * @param lifecycles the lifecycle of each resource that has one
 * @param imports the imports by target address
 * @param outputPreconditions the preconditions of outputs, each named after its output
 * @param blocks three sorts of block: those that set {@code prevent_destroy} or {@code destroy =
 *     false}, those that generate resources, and providers' blocks that have no instances. A
 *     resource belongs to the first block that claims it.
 * @param generators for each generated resource, the block instance that declares it
 * @param formerMoves the {@code moved} blocks of modules, for module instances that the topology no
 *     longer declares. Suppose that a module renames a block with {@code prevent_destroy}, and the
 *     user drops an instance of the module in the same change. No move takes place in that
 *     instance, so its resource keeps the old address. These moves lead from that address to the
 *     renamed block, so that the protection still applies.
 * @param moduleInputs the arguments of each instance of a module that ships with skep, keyed by the
 *     instance's path, in a form that a plan may show
 * @param held the resources that come from the state in place of their blocks, and that no plan may change
 */
public record Directives(
        SortedMap<Address, Lifecycle> lifecycles,
        List<Move> moves,
        List<Removal> removals,
        SortedMap<Address, Import> imports,
        List<Check> checks,
        List<Check> outputPreconditions,
        List<DeclaredBlock> blocks,
        SortedMap<Address, Address> generators,
        List<Provisioner> provisioners,
        List<FormerMove> formerMoves,
        SortedMap<String, Entries> moduleInputs,
        SortedSet<Address> held) {

    /** The directives of a topology that declares none. */
    public static final Directives NONE =
            new Directives(new TreeMap<>(), List.of(), List.of(), new TreeMap<>(), List.of(), List.of());

    public Directives {
        lifecycles = Collections.unmodifiableSortedMap(new TreeMap<>(lifecycles));
        held = Collections.unmodifiableSortedSet(new TreeSet<>(held));
        moves = List.copyOf(moves);
        removals = List.copyOf(removals);
        imports = Collections.unmodifiableSortedMap(new TreeMap<>(imports));
        checks = List.copyOf(checks);
        outputPreconditions = List.copyOf(outputPreconditions);
        blocks = List.copyOf(blocks);
        provisioners = List.copyOf(provisioners);
        formerMoves = List.copyOf(formerMoves);
        moduleInputs = Collections.unmodifiableSortedMap(new TreeMap<>(moduleInputs));
        generators = Collections.unmodifiableSortedMap(new TreeMap<>(generators));
    }

    /** Creates directives without blocks, generators, provisioners, former moves or module inputs. */
    public Directives(
            SortedMap<Address, Lifecycle> lifecycles,
            List<Move> moves,
            List<Removal> removals,
            SortedMap<Address, Import> imports,
            List<Check> checks,
            List<Check> outputPreconditions) {
        this(
                lifecycles,
                moves,
                removals,
                imports,
                checks,
                outputPreconditions,
                List.of(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                new TreeMap<>(),
                new TreeSet<>());
    }

    /**
     * A {@code moved} block. It renames a resource or module in the state from one address to another, without
     * recreating it.
     */
    public record Move(Address from, Address to, String location) {}

    /**
     * A module's {@code moved} block that is kept only to find the block that an old address now
     * belongs to. It moves nothing. See {@link Directives#formerMoves}.
     *
     * @param module the module's address. Without a key, it stands for every instance of the
     *     module.
     * @param move the move, with addresses relative to that module
     */
    public record FormerMove(Address module, Move move) {}

    /**
     * A {@code removed} block: a resource or module is no longer in the configuration. {@code destroy} determines
     * whether it is destroyed or left in place.
     *
     * @param ambiguous whether Terraform would destroy it, and OpenTofu would not
     */
    public record Removal(Address from, boolean destroy, boolean ambiguous, String location) {}

    /**
     * An {@code import} block: brings an existing resource under management. {@code id} identifies it in the format of
     * its resource type.
     */
    public record Import(String id, boolean isSensitive, String location) {
        /**
         * The prefix of the ID of an import that gives {@code identity} instead of {@code id}. The
         * identity's attributes follow as JSON.
         */
        public static final String IDENTITY = "identity=";

        public Import(String id, String location) {
            this(id, /* isSensitive= */ false, location);
        }

        /**
         * Returns the ID for plans and messages, or a placeholder if the ID is sensitive. It can
         * be, because the import ID of a resource such as {@code random_password} is the password
         * itself.
         */
        public String shownId() {
            return isSensitive ? "(sensitive value)" : id;
        }
    }

    /**
     * A {@code provisioner} in a provider's resource block. skep cannot run provisioners, so it
     * refuses any change that would make Terraform run this one.
     *
     * @param atDestroy whether the provisioner has {@code when = destroy}
     */
    public record Provisioner(Address block, boolean atDestroy, SourceRange range) {}

    /** A {@code check} block. A failed assertion is reported but does not stop the operation. */
    public record Check(String name, List<Condition> asserts) {
        public Check {
            asserts = List.copyOf(asserts);
        }

        /** Returns this check with the values in its assertions resolved by a function. */
        public Check resolvedBy(UnaryOperator<Value> resolver) {
            return new Check(
                    name,
                    asserts.stream()
                            .map(assertion -> assertion.resolvedBy(resolver))
                            .toList());
        }

        /** Returns a warning for each failed assertion. */
        public List<Diagnostic> failures() {
            return asserts.stream()
                    .filter(assertion -> assertion.verdict() == Condition.Verdict.FAILS)
                    .map(failed -> PlanWarnings.CHECK_FAILED
                            .of("check." + name + " (" + failed.location() + "): " + failed.messageText())
                            .withSummary("Check failed: " + name))
                    .toList();
        }
    }

    /** Returns the lifecycle of a resource, or {@link Lifecycle#NONE} if it has none. */
    public Lifecycle lifecycle(Address address) {
        return lifecycles.getOrDefault(address, Lifecycle.NONE);
    }

    /** Returns a copy in which the given import is the only one. */
    public Directives withOnlyImport(Address address, Import onlyImport) {
        return withImports(new TreeMap<>(Map.of(address, onlyImport)));
    }

    /** Returns a copy with other imports. */
    public Directives withImports(SortedMap<Address, Import> others) {
        return with(lifecycles, others, held);
    }

    /** Returns a copy with other held resources. */
    public Directives withHeld(SortedSet<Address> others) {
        return with(lifecycles, imports, others);
    }

    /** Returns a copy with other lifecycles. */
    public Directives withLifecycles(SortedMap<Address, Lifecycle> others) {
        return with(others, imports, held);
    }

    private Directives with(
            SortedMap<Address, Lifecycle> newLifecycles,
            SortedMap<Address, Import> newImports,
            SortedSet<Address> newHeld) {
        return new Directives(
                newLifecycles,
                moves,
                removals,
                newImports,
                checks,
                outputPreconditions,
                blocks,
                generators,
                provisioners,
                formerMoves,
                moduleInputs,
                newHeld);
    }
}
