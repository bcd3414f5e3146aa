package io.skep.swarm.volume.copy;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Where the data of a declared volume is, according to the hosts and the gate.
 *
 * <p>A copy whose node has the gate is the newest, because the gate closes before another copy is completed. Otherwise every node is
 * asked, and the highest generation of the latest series counts. A copy of a series that has ended is never the newest:
 * its host may have raised its generation in a run that the state did not record.
 *
 * @param answers what each host that was asked has
 * @param failures why a host that may have a newer copy than these could not be asked
 * @param gates the hosts whose nodes have the gate
 */
public record VolumeLocation(
        Optional<VolumeCopy> newest,
        Map<VolumeCopy, VolumeCopy.Answer> answers,
        SortedMap<Address, String> failures,
        SortedSet<Address> gates) {

    /** Finds a volume of the state, whose outputs the context has. */
    public static VolumeLocation find(ReadContext context, Address address, String name, Address configured)
            throws RemoteException, InterruptedException {
        return find(context, name, VolumeOutputs.of(context.outputs(address)), List.of(configured));
    }

    public static VolumeLocation find(ReadContext context, String name, VolumeOutputs stored, List<Address> configured)
            throws RemoteException, InterruptedException {
        SortedSet<Address> gates = VolumeGate.holders(context, name);
        SortedSet<Address> likely = new TreeSet<>(configured);
        likely.addAll(gates);
        stored.holderAddress().ifPresent(host -> likely.add(host));
        Map<VolumeCopy, VolumeCopy.Answer> answers = new LinkedHashMap<>();
        SortedMap<Address, String> failures = new TreeMap<>();
        for (Address host : likely) {
            ask(context, host, name, stored, answers, failures);
        }
        Predicate<VolumeCopy> isCurrent =
                copy -> stored.isHeldBy(context, copy.host()) || !stored.hasEnded(seriesOf(answers, copy));
        Optional<VolumeCopy> gated = newest(answers, isCurrent.and(copy -> gates.contains(copy.host())));
        if (gated.isPresent()) {
            return new VolumeLocation(gated, answers, new TreeMap<>(), gates);
        }
        // A volume that has never been anywhere needs no search.
        if (stored.generation() > 0
                || !gates.isEmpty()
                || newest(answers, _ -> true).isPresent()) {
            for (Address node : context.outputs(Kinds.NODE).keySet()) {
                if (!likely.contains(node.host())) {
                    ask(context, node.host(), name, stored, answers, failures);
                }
            }
        }
        Optional<VolumeCopy> newest =
                newest(answers, isCurrent.and(copy -> generationOf(answers, copy) >= stored.generation()));
        failures.keySet()
                .removeIf(host -> !gates.contains(host) && (newest.isPresent() || !mayHold(host, stored, configured)));
        return new VolumeLocation(newest.filter(_ -> failures.isEmpty()), answers, failures, gates);
    }

    private static boolean mayHold(Address host, VolumeOutputs stored, List<Address> configured) {
        return stored.holderAddress().map(host::equals).orElseGet(() -> configured.contains(host));
    }

    private static void ask(
            ReadContext context,
            Address host,
            String name,
            VolumeOutputs stored,
            Map<VolumeCopy, VolumeCopy.Answer> answers,
            Map<Address, String> failures)
            throws InterruptedException {
        if (isGone(context, host)) {
            return;
        } else if (context.outputs(host.engine()).entries().isEmpty()) {
            // Uninstalling an engine leaves its data.
            if (stored.isHeldBy(context, host)) {
                failures.put(host, host.label() + " has no engine");
            }
            return;
        }
        try {
            VolumeCopy copy = VolumeCopy.on(context, host, name);
            answers.put(copy, copy.read(context));
        } catch (RemoteException e) {
            failures.put(host, FailureMessage.of(e));
        }
    }

    /** A refresh and an apply both drop the outputs of a host that is certainly gone. */
    public static boolean isGone(ReadContext context, Address host) {
        return context.outputs(host).entries().isEmpty();
    }

    private static Optional<VolumeCopy> newest(
            Map<VolumeCopy, VolumeCopy.Answer> answers, Predicate<VolumeCopy> candidates) {
        return answers.keySet().stream()
                .filter(copy -> generationOf(answers, copy) > 0 && candidates.test(copy))
                .max(Comparator.<VolumeCopy>comparingLong(copy -> seriesOf(answers, copy))
                        .thenComparingLong(copy -> generationOf(answers, copy)));
    }

    private static long seriesOf(Map<VolumeCopy, VolumeCopy.Answer> answers, VolumeCopy copy) {
        VolumeCopy.Answer answer = answers.get(copy);
        return answer == null ? 0 : answer.number("series");
    }

    private static long generationOf(Map<VolumeCopy, VolumeCopy.Answer> answers, VolumeCopy copy) {
        VolumeCopy.Answer answer = answers.get(copy);
        return answer == null ? 0 : answer.generation();
    }

    long generation() {
        return newest.map(copy -> generationOf(answers, copy)).orElse(0L);
    }

    /** Returns whether tasks can use the newest copy, and no other. */
    public boolean isActive() {
        return newest.filter(copy -> gates.equals(Set.of(copy.host()))).isPresent();
    }

    /** Returns whether tasks can use the newest copy, but nothing keeps the engine from pruning it. */
    public boolean isUnkept() {
        return isActive()
                && newest.map(answers::get)
                        .filter(answer -> answer.has("unkept"))
                        .isPresent();
    }

    /** Returns the complete copies on other hosts than this one. */
    List<VolumeCopy> copiesBeside(Address host) {
        return answers.keySet().stream()
                .filter(copy -> generationOf(answers, copy) > 0 && !copy.host().equals(host))
                .toList();
    }

    /** Returns the location if these hosts, given by their addresses, have no say in it. */
    public VolumeLocation givingUp(List<String> hosts) {
        SortedMap<Address, String> others = new TreeMap<>(failures);
        others.keySet().removeIf(host -> hosts.contains(host.toString()));
        return new VolumeLocation(newest, answers, others, gates);
    }

    /** Fails if a host that may have the data does not respond. */
    public VolumeLocation requireKnown(String name) throws RemoteException {
        if (!failures.isEmpty()) {
            throw new RemoteException(
                            "cannot tell where volume " + name + " is: " + String.join("; ", failures.values()), true)
                    .advising(NextStep.manual("Bring " + failures.firstKey().label() + " back online."));
        }
        return this;
    }
}
