package io.skep.swarm.service.hold;

import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.secret.DeployedValues;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.release.HeldValues.Held;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares what the topology has for a service with what a rollback has given it, value by value. */
final class ValueMerge {
    private final Entries written;
    private final SortedMap<ValuePath, Value> unresolved;
    private final SortedMap<ValuePath, Value> planned;
    private final SortedMap<ValuePath, Value> stored;
    private final SortedMap<ValuePath, Value> good;
    private final SecretDigest digests;

    /**
     * Prepares the comparison.
     *
     * @param written the topology's spec
     * @param planned the same with the values that the plan knows
     * @param good the values of the release that runs, in clear
     */
    ValueMerge(Entries written, Entries planned, Entries stored, Entries good, SecretDigest digests) {
        this.written = written;
        this.unresolved = ValuePath.valuesOf(written);
        this.planned = ValuePath.valuesOf(planned);
        this.stored = ValuePath.valuesOf(stored);
        this.good = ValuePath.valuesOf(new DeployedValues(planned, stored).hideUnshown(good));
        this.digests = digests;
    }

    /** Returns the values in which the topology departs from the good release, and that pass a test. */
    SortedSet<ValuePath> departures(Predicate<ValuePath> isRolledBack) {
        SortedSet<ValuePath> paths = new TreeSet<>(planned.keySet());
        paths.addAll(good.keySet());
        paths.removeIf(path -> isSame(path, good) || !isRolledBack.test(path));
        // A port that the user has given to another target cannot go back to its former one.
        List<ServiceSpec.Port> taken = planned.keySet().stream()
                .filter(path -> !paths.contains(path))
                .flatMap(path -> ports(path, planned))
                .toList();
        paths.removeIf(path -> ports(path, good).anyMatch(port -> isTaken(port, taken)));
        return paths;
    }

    private static Stream<ServiceSpec.Port> ports(ValuePath path, SortedMap<ValuePath, Value> values) {
        return ServiceSpec.of(
                Entries.NONE.with("port", path.attribute().equals("port") ? at(path, values) : Value.NOTHING))
                .ports()
                .stream();
    }

    private static boolean isTaken(ServiceSpec.Port port, List<ServiceSpec.Port> taken) {
        return port.published().known().isPresent()
                && taken.stream()
                        .anyMatch(other -> other.published()
                                        .known()
                                        .equals(port.published().known())
                                && other.protocol()
                                        .known()
                                        .equals(port.protocol().known()));
    }

    /** Returns whether the topology has the same at a path as some other values. */
    boolean isSame(ValuePath path, SortedMap<ValuePath, Value> others) {
        return !new Differ(digests)
                .differ(ValuePath.comparable(at(path, planned)), ValuePath.comparable(at(path, others)));
    }

    /** Returns whether the topology has returned from one of these values to that of the good release. */
    boolean revertsAny(SortedMap<ValuePath, Value> bad) {
        return Stream.concat(bad.keySet().stream(), good.keySet().stream())
                .anyMatch(path -> isSame(path, good) && !isSame(path, bad));
    }

    /** Returns whether the topology has nothing at a path. */
    boolean isRemoved(ValuePath path) {
        return !planned.containsKey(path);
    }

    /** Returns whether a value is made from the name of a built image, which changes although the user leaves the value alone. */
    boolean followsImage(ValuePath path) {
        return Address.originsOf(at(path, unresolved)).anyMatch(origin -> origin.is(Kinds.IMAGE));
    }

    /** Returns the secrets and configs that the topology mounts at a path. */
    SortedSet<Address> contentsAt(ValuePath path) {
        return ServiceSpec.of(path.set(Entries.NONE, at(path, planned))).contents();
    }

    /** Returns what the state keeps in order to tell whether the user has changed a value. */
    Held fingerprint(ValuePath path) {
        Value value = followsImage(path) ? Value.NOTHING : OpaqueValues.reveal(at(path, planned));
        return new Held(path.toString(), digests.of(ValuePath.comparable(value)));
    }

    /** Returns the topology's spec with the good release's values at these paths. */
    Entries merge(SortedSet<ValuePath> paths) {
        Entries spec = written;
        for (ValuePath path : paths) {
            spec = path.set(spec, hideSecrets(at(path, good), path));
        }
        if (spec.get("health") instanceof Entries health && health.get("command") instanceof Value.Nothing) {
            spec = spec.with(
                    "health",
                    health.entries().isEmpty() ? Value.NOTHING : health.with("command", Values.texts(List.of())));
        }
        return paths.isEmpty() ? spec : ServiceDocument.normalize(spec);
    }

    /** What is sensitive in the topology or the state was so in the good release, unless one of them shows the same. */
    private Value hideSecrets(Value value, ValuePath path) {
        List<Value> known = Stream.of(planned, stored)
                .flatMap(values -> OpaqueValues.leaves(at(path, values)))
                .toList();
        boolean isSensitive = known.stream().anyMatch(OpaqueValues::isSecret);
        return switch (value) {
            case Value.Secret secret -> HiddenValues.hide(secret.inner());
            case Value.Text _, Value.Numeric _ ->
                isSensitive && !known.contains(value) ? HiddenValues.hide(value) : value;
            default -> OpaqueValues.mapElements(value, part -> hideSecrets(part, path));
        };
    }

    private static Value at(ValuePath path, SortedMap<ValuePath, Value> values) {
        return values.getOrDefault(path, Value.NOTHING);
    }
}
