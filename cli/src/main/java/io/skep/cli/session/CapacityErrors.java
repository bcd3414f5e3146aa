package io.skep.cli.session;

import io.skep.drivers.host.HostType;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.apply.ApplyResult.Failure;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tells of machines that clouds had no more of: once for each type and place, with all hosts that lack it and what to do. */
public final class CapacityErrors {

    private static final int MOST_NAMED = 5;

    private CapacityErrors() {}

    public static List<Diagnostic> of(Plan plan, ApplyResult outcome) {
        long planned = plan.changes().stream().filter(CapacityErrors::makesHost).count();
        Map<List<String>, List<Failure>> alike = new LinkedHashMap<>();
        for (Failure failure : outcome.failed()) {
            failure.shortage()
                    .ifPresent(lacks -> alike.computeIfAbsent(
                                    List.of(lacks.machine(), lacks.place(), lacks.word()), _ -> new ArrayList<>())
                            .add(failure));
        }
        return alike.values().stream().map(failures -> told(failures, planned)).toList();
    }

    private static boolean makesHost(Change change) {
        return change.address().kind().equals(HostType.KIND)
                && (change instanceof Change.Create || change instanceof Change.Replace);
    }

    private static Diagnostic told(List<Failure> failures, long planned) {
        CapacityShortage lacks = failures.getFirst().shortage().orElseThrow();
        String count = failures.size() + " of " + planned + (planned == 1 ? " host" : " hosts") + " could not be made";
        String named = String.join(
                ", ",
                failures.stream()
                        .map(Failure::address)
                        .sorted()
                        .limit(MOST_NAMED)
                        .map(Address::toString)
                        .toList());
        int more = failures.size() - MOST_NAMED;
        String hosts = more > 0 ? named + " and " + more + " more" : named;
        String said = lacks.said().isEmpty() ? "" : " The cloud says: " + lacks.said();
        return Diagnostic.error(
                        count,
                        "No " + lacks.machine() + " is to be had in " + lacks.place() + " (" + lacks.word() + ") for "
                                + hosts + "." + said)
                .withHint(lacks.advice());
    }
}
