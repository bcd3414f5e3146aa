package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Lazy;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.DecodedBody;
import io.skep.plans.schema.SchemaDecoder;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** A block of a topology with its instances, computed when the first reference asks for them. */
final class BlockInstances {


    static final Set<String> META = Set.of("for_each", "count", "depends_on");

    private final BlockType type;
    private final Block block;
    private final ModuleLocation place;
    private final Supplier<Scope> scope;
    private final EvaluationState evaluation;
    private final DependsOn dependsOn;
    private final LifecycleReader lifecycles;
    private final Lazy<List<BlockInstance>> instances;
    private final Lazy<References> references;
    private final Repetition repetition;
    /** Filled once somebody asks: thousands of blocks may each depend on one of thousands of instances. */
    private final Map<String, Address> byWrittenKey = new HashMap<>();

    BlockInstances(
            BlockType type,
            Block block,
            ModuleLocation place,
            Supplier<Scope> scope,
            EvaluationState evaluation,
            DependsOn dependsOn,
            LifecycleReader lifecycles) {
        this.lifecycles = lifecycles;
        this.type = type;
        this.block = block;
        this.place = place;
        this.scope = scope;
        this.evaluation = evaluation;
        this.dependsOn = dependsOn;
        this.repetition = new Repetition(evaluation);
        String title = title();
        this.instances = new Lazy<>(title, block.header(), evaluation, this::compute);
        this.references = new Lazy<>(title, block.header(), evaluation, () -> Optional.of(references()));
    }

    BlockType type() {
        return type;
    }

    Block block() {
        return block;
    }

    /** {@code host.web}. */
    private String title() {
        return place.full(type.named() ? type.name() + "." + name() : type.name());
    }

    private String name() {
        return block.labels().isEmpty() ? Declarations.ONLY_NAME : block.labels().getFirst().text();
    }

    /** The instances; empty where something is wrong with one, which is then reported. */
    Optional<List<BlockInstance>> find() {
        return instances.find();
    }

    /** The addresses of all instances; reports and fails where they cannot be told. */
    List<Address> addresses() {
        List<Address> addresses = new ArrayList<>();
        instances.get().forEach(instance -> addresses.add(instance.address()));
        return addresses;
    }

    /** The address of the instance with a key, written as in {@link Address#key}; fails like {@link #addresses}. */
    Optional<Address> address(String key) {
        if (byWrittenKey.isEmpty()) {
            addresses().forEach(each -> each.key().ifPresent(written -> byWrittenKey.put(written, each)));
        }
        return Optional.ofNullable(byWrittenKey.get(key));
    }

    /** What a reference to this block is; the one who refers needs its resource, or that of the element taken. */
    Value referred(Optional<Value> element) {
        References all = references.get();
        Optional<Address> one =
                element.flatMap(Conversions::toText).map(key -> all.byKey().get(key.text()));
        if (one.isPresent()) {
            evaluation.needs(one.get());
        } else {
            addresses().forEach(evaluation::needs);
        }
        return all.value();
    }

    /** What references need to know, computed once however many there are. */
    private record References(Value value, Map<String, Address> byKey) {}

    private References references() {
        List<BlockInstance> all = instances.get();
        Map<String, Address> byKey = new HashMap<>();
        TreeMap<String, Value> values = new TreeMap<>();
        List<Value> items = new ArrayList<>();
        for (BlockInstance instance : all) {
            Entries value = instance.referred(type.outputs());
            items.add(value);
            instance.address().plainKey().ifPresent(key -> {
                byKey.put(key, instance.address());
                values.put(key, value);
            });
        }
        Value value = switch (repetition.kind(block)) {
            case SINGLE -> items.getFirst();
            case COUNTED -> new Items(items);
            case KEYED -> new Entries(values);
        };
        return new References(value, byKey);
    }

    private Optional<List<BlockInstance>> compute() {
        Optional<List<Repetition.Turn>> turns =
                repetition.turns(block, Address.of(type.kind(), name()).in(place.path()), scope.get());
        if (turns.isEmpty()) {
            return Optional.empty();
        }
        if (turns.get().isEmpty()) {
            return unused() ? Optional.of(List.of()) : Optional.empty();
        }
        SortedSet<Address> declared = dependsOn.addresses(block);
        List<BlockInstance> computed = new ArrayList<>();
        boolean right = true;
        for (Repetition.Turn turn : turns.get()) {
            Diagnostics found = new Diagnostics();
            AtomicBoolean complete = new AtomicBoolean(true);
            Lazy<DecodedBody> body = new Lazy<>(
                    turn.address().toString(),
                    block.header(),
                    evaluation,
                    () -> Optional.of(decode(turn.scope(), found, complete)));
            Optional<DecodedBody> decoded = body.find();
            found.forEach(evaluation::report);
            right &= decoded.isPresent() && complete.get() && !found.hasErrors();
            TreeSet<Address> needs = new TreeSet<>(declared);
            needs.addAll(turn.needs());
            needs.addAll(body.needs());
            decoded.ifPresent(values ->
                    computed.add(guided(new BlockInstance(turn.address(), values, needs, Lifecycle.NONE), turn.scope())));
        }
        return right ? Optional.of(computed) : Optional.empty();
    }

    /** Whether names are right in a block of which there is no instance now: what stands there may be used tomorrow. */
    private boolean unused() {
        Body body = bodyWithoutLifecycle();
        if (DynamicBlocks.standsIn(body)) {
            return true; // which blocks a dynamic one makes is known with its values only
        }
        Diagnostics found = new Diagnostics();
        SchemaDecoder.decode(body, type.schema(), block.title(), block.header(), META, _ -> Optional.empty(), found);
        found.forEach(evaluation::report);
        return !found.hasErrors();
    }

    /** The instance with its lifecycle, whose expressions may refer to it as {@code self}. */
    private BlockInstance guided(BlockInstance instance, Scope inner) {
        if (!hasLifecycle()) {
            return instance;
        }
        Lazy<Lifecycle> lifecycle = new Lazy<>(
                instance.address() + "." + LifecycleReader.WORD,
                block.header(),
                evaluation,
                () -> Optional.of(lifecycles.read(block, type.schema(), inner, instance.referred(type.outputs()))));
        return lifecycle
                .find()
                .map(read -> instance.with(read, lifecycle.needs()))
                .orElse(instance);
    }

    private boolean hasLifecycle() {
        return !block.body().blocks(LifecycleReader.WORD).isEmpty();
    }

    private Body bodyWithoutLifecycle() {
        if (!hasLifecycle()) {
            return block.body();
        }
        List<Block> blocks = new ArrayList<>(block.body().blocks());
        blocks.removeIf(inner -> inner.type().equals(LifecycleReader.WORD));
        return new Body(block.body().attributes(), blocks, block.body().range());
    }

    private DecodedBody decode(Scope inner, Diagnostics found, AtomicBoolean complete) {
        DynamicBlocks dynamic = new DynamicBlocks(evaluation);
        Body body = dynamic.written(bodyWithoutLifecycle(), inner);
        complete.compareAndSet(true, dynamic.complete());
        return SchemaDecoder.decode(
                body,
                type.schema(),
                block.title(),
                block.header(),
                META,
                expression -> {
                    Optional<Value> value = evaluation.value(expression, dynamic.scope(expression, inner));
                    complete.compareAndSet(true, value.isPresent());
                    return value;
                },
                found);
    }
}
