package io.skep.provision.setting;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.setting.SettingCall.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * What one refresh has read of all hosts' settings. The first read on a host asks for all of its settings in one command.
 * Thread-safe.
 *
 * @param desired the answer for each setting as it is configured, which says what stands in its way
 * @param losesContent for each stored setting, whether its removal would delete content that skep did not write
 * @param unrecorded the settings whose content is ignored, although the state does not say so yet
 */
record SettingReadings(
        Map<Address, HostAnswers> hosts,
        Map<Address, Answer> desired,
        Map<Address, Boolean> losesContent,
        Set<Address> unrecorded) {

    /** One host's answers, or why it gave none. */
    static final class HostAnswers {
        private final ReentrantLock lock = new ReentrantLock();
        private final Map<SettingCall, Answer> answers = new HashMap<>();
        private Optional<RemoteException> failure = Optional.empty();
    }

    /** A spec, and what the host says about it. */
    record Reading(Entries spec, Answer answer) {}

    static SettingReadings of(ReadContext context) {
        return context.cache()
                .computeIfAbsent(
                        SettingReadings.class,
                        () -> new SettingReadings(
                                new ConcurrentHashMap<>(),
                                new ConcurrentHashMap<>(),
                                new ConcurrentHashMap<>(),
                                ConcurrentHashMap.newKeySet()));
    }

    /** Returns the readings of the stored and then the desired spec, as far as each can be read. */
    List<Reading> read(ReadContext context, RefreshTarget target, Address host)
            throws RemoteException, InterruptedException {
        HostAnswers known = hosts.computeIfAbsent(host, _ -> new HostAnswers());
        known.lock.lockInterruptibly();
        try {
            if (!calls(context, target).allMatch(known.answers::containsKey)) {
                ask(context, target, host, known);
            }
            List<Reading> readings = new ArrayList<>();
            for (Entries spec : specs(target)) {
                Answer answer = Objects.requireNonNull(known.answers.get(call(context, target, spec)));
                if (answer.status() != 0) {
                    throw new RemoteException(
                            "cannot read it on " + host.label() + ": " + String.join("; ", answer.output()), false);
                }
                readings.add(new Reading(spec, answer));
                if (target.desired().equals(Optional.of(spec))) {
                    desired.put(target.address(), answer);
                }
                if (target.stored().equals(Optional.of(spec))) {
                    losesContent.merge(target.address(), answer.has("loses"), Boolean::logicalOr);
                    if (answer.has("unshared") && !KeptFields.hasContent(KeptFields.in(target.outputs()))) {
                        unrecorded.add(target.address());
                    }
                }
            }
            return readings;
        } finally {
            known.lock.unlock();
        }
    }

    private static void ask(ReadContext context, RefreshTarget target, Address host, HostAnswers known)
            throws RemoteException, InterruptedException {
        if (known.failure.isPresent()) {
            throw known.failure.get();
        }
        Stream<RefreshTarget> others = context.cache().get(RefreshTarget.Lookup.class).stream()
                .flatMap(lookup -> lookup.dependentsOf(
                        host, address -> SettingKind.of(address).isPresent()))
                .filter(other -> SettingType.host(other).equals(host));
        List<SettingCall> calls = Stream.concat(Stream.of(target), others)
                .flatMap(other -> calls(context, other))
                .filter(call -> !known.answers.containsKey(call))
                .distinct()
                .toList();
        try {
            CommandResult result = context.connectReadOnly(host).query(SettingCall.command(calls, false));
            List<Answer> answers = SettingCall.answers(result.stdout());
            if (answers.size() != calls.size()) {
                throw new RemoteException(
                        "cannot read the settings of " + host.label() + ": "
                                + result.stderr().strip(),
                        true);
            }
            for (int index = 0; index < calls.size(); index++) {
                known.answers.put(calls.get(index), answers.get(index));
            }
        } catch (RemoteException e) {
            known.failure = Optional.of(e);
            throw e;
        }
    }

    private static Stream<SettingCall> calls(ReadContext context, RefreshTarget target) {
        return specs(target).stream().map(spec -> call(context, target, spec));
    }

    private static SettingCall call(ReadContext context, RefreshTarget target, Entries spec) {
        KeptFields kept = KeptFields.of(context, target);
        SettingCall call = SettingCall.of(target.address(), spec, SettingCall.READ, false);
        return call.put(SettingKind.KEPT, KeptFields.expand(call.kind(), kept.names()))
                .put("leaving", kept.removed() ? "yes" : "")
                .put("refreshing", kept.isRefreshOnly(target) ? "yes" : "");
    }

    private static List<Entries> specs(RefreshTarget target) {
        SettingKind kind = SettingKind.of(target.address()).orElseThrow();
        if (kind == SettingKind.COMMAND) {
            // A check runs only as it was applied: a new one may need what the plan has yet to create.
            return target
                    .stored()
                    .filter(stored -> !OpaqueValues.containsUnknown(stored)
                            && target.desired().stream()
                                    .allMatch(spec -> SettingSpec.of(spec)
                                            .check()
                                            .equals(SettingSpec.of(stored).check())))
                    .stream()
                    .toList();
        }
        return Stream.concat(target.stored().stream(), target.desired().stream())
                .filter(spec -> !SettingSpec.of(spec).claims(kind).isEmpty()
                        && Stream.of("path", "name", "device", "type", "size")
                                .map(spec::get)
                                .noneMatch(OpaqueValues::containsUnknown)
                        && SettingProblems.of(kind, spec).keySet().stream()
                                .noneMatch(field -> !field.startsWith(SettingKind.CONTENT)
                                        && target.desired().equals(Optional.of(spec))))
                .toList();
    }
}
