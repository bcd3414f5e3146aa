package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Lazy;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Label;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code ephemeral} blocks of a module. skep opens none, so it takes only those that have no instance. */
final class EphemeralBlocks implements Root.Group {
    private final SortedMap<String, SortedMap<String, Lazy<Value>>> byType = new TreeMap<>();

    EphemeralBlocks(List<Block> blocks, ModuleLocation location, Supplier<Scope> scope, EvaluationState evaluation) {
        for (Block block : blocks) {
            List<String> labels = Stream.concat(block.labels().stream().map(Label::text), Stream.of("", ""))
                    .toList();
            Address address = location.address("ephemeral", labels.get(0) + "." + labels.get(1));
            Repetition repetition = new Repetition(evaluation);
            Supplier<Optional<Value>> value =
                    () -> repetition.expand(block, address, scope.get()).map(instances -> {
                        if (!instances.isEmpty()) {
                            throw new EvaluationFailure(List.of(Diagnostic.error(
                                            "Unsupported Terraform feature",
                                            "skep does not support ephemeral blocks, and this one is in use.",
                                            block.header())
                                    .withHint("Pass the value as a sensitive variable.")));
                        }
                        return repetition.kind(block).collect(List.of(), new TreeMap<>());
                    });
            byType.computeIfAbsent(labels.get(0), _ -> new TreeMap<>())
                    .put(labels.get(1), new Lazy<>(address.toString(), block.header(), evaluation, value));
        }
    }

    /** Reports the blocks that have an instance. */
    void check() {
        byType.values().forEach(blocks -> blocks.values().forEach(Lazy::find));
    }

    @Override
    public String noun() {
        return "ephemeral resource";
    }

    @Override
    public Collection<String> members() {
        return byType.keySet();
    }

    @Override
    public Optional<Value> member(String type, Optional<Value> accessedKey) {
        return Optional.ofNullable(byType.get(type))
                .map(blocks -> Entries.of(blocks.entrySet().stream()
                        .filter(block -> accessedKey
                                .map(Values.text(block.getKey())::equals)
                                .orElse(true))
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, block -> block.getValue().get()))));
    }
}
