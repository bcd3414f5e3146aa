package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the settings of a block that also apply to instances which it no longer has, such as {@code prevent_destroy}
 * after {@code count} was lowered.
 *
 * <p>For such an instance, only its key is known. An expression that needs more, such as {@code each.value}, gives an
 * unknown value and no error.
 */
final class DeclaredBlockReader {
    private DeclaredBlockReader() {}

    /**
     * Returns an entry for each current instance, and a last one that stands for any former instance. Returns none if
     * the planner has no use for them.
     */
    static List<DeclaredBlock> read(
            BlockInstances block, List<BlockInstance> instances, FormerInstances former, EvaluationState evaluation) {
        Optional<Block> lifecycle =
                block.block().body().blocks(LifecycleReader.BLOCK_TYPE).stream().findFirst();
        Optional<AttributeSyntax> flag = lifecycle.flatMap(found -> found.body().attribute("prevent_destroy"));
        boolean generating = block.type() instanceof BlockType.Generating;
        boolean skipsDestroy = LifecycleReader.skipsDestroy(block.block(), block.type());
        if (flag.isEmpty() && !generating) {
            boolean isUnused =
                    instances.isEmpty() && Kinds.isProviderResource(block.type().kind());
            return skipsDestroy || isUnused
                    ? List.of(new DeclaredBlock(
                            block.blockAddress(), block.type(), Value.NOTHING, Values.bool(false), skipsDestroy, ""))
                    : List.of();
        }
        String location = lifecycle.map(found -> found.header().toString()).orElse("");
        List<DeclaredBlock> declared = new ArrayList<>();
        instances.forEach(instance -> declared.add(new DeclaredBlock(
                instance.address(),
                block.type(),
                generating ? instance.decoded().values().get("name") : Value.NOTHING,
                instance.lifecycle().preventDestroy(),
                skipsDestroy,
                location)));
        Function<AttributeSyntax, Value> evaluate = attribute -> evaluation
                .evaluateQuietly(attribute.expression(), former.scopeOf(attribute.expression()))
                .map(OpaqueValues::reveal)
                .orElse(OpaqueValues.UNKNOWN);
        Value name = block.block()
                .body()
                .attribute("name")
                .filter(_ -> generating)
                .map(evaluate)
                .orElse(Value.NOTHING);
        declared.add(new DeclaredBlock(
                block.blockAddress(),
                block.type(),
                name,
                flag.map(evaluate).orElse(Values.bool(false)),
                skipsDestroy,
                location));
        return declared;
    }
}
