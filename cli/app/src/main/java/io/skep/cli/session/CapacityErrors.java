package io.skep.cli.session;

import io.skep.drivers.host.HostType;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.apply.ApplyResult.Failure;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.text.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports hosts that could not be created because a cloud ran out of capacity. Produces one diagnostic per machine type
 * and location, with the affected hosts and a hint.
 */
public final class CapacityErrors {

    private static final int MAX_LISTED_HOSTS = 5;

    private CapacityErrors() {}

    public static List<Diagnostic> of(Plan plan, ApplyResult result) {
        long plannedHosts =
                plan.changes().stream().filter(CapacityErrors::createsHost).count();
        Map<List<String>, List<Failure>> byShortage = new LinkedHashMap<>();
        for (Failure failure : result.failed()) {
            failure.shortage()
                    .ifPresent(shortage -> byShortage
                            .computeIfAbsent(
                                    List.of(shortage.machineType(), shortage.location(), shortage.errorCode()),
                                    _ -> new ArrayList<>())
                            .add(failure));
        }
        return byShortage.values().stream()
                .map(failures -> toDiagnostic(failures, plannedHosts))
                .toList();
    }

    private static boolean createsHost(Change change) {
        return change.address().kind().equals(HostType.KIND)
                && (change instanceof Change.Create || change instanceof Change.Replace);
    }

    private static Diagnostic toDiagnostic(List<Failure> failures, long plannedHosts) {
        CapacityShortage shortage = failures.getFirst().shortage().orElseThrow();
        String summary = failures.size() + " of " + Wording.count(plannedHosts, "host") + " could not be created";
        String hosts =
                Wording.list(failures.stream().map(Failure::address).sorted().toList(), MAX_LISTED_HOSTS);
        String providerMessage =
                shortage.message().isEmpty() ? "" : " The cloud provider reported: " + shortage.message();
        return Diagnostic.error(
                        summary,
                        "No " + shortage.machineType() + " capacity is available in " + shortage.location() + " ("
                                + shortage.errorCode() + ") for " + hosts + "." + providerMessage)
                .withHint(shortage.advice());
    }
}
