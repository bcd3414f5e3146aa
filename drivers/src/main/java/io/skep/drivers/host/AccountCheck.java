package io.skep.drivers.host;

import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of asking each cloud, with read-only calls, whether it can create a plan's new hosts.
 *
 * @param hostsByAccount the names of the new hosts, by the description of the account that would be billed for them
 * @param diagnostics errors for hosts that certainly cannot be created, and warnings for what could not be checked
 */
public record AccountCheck(SortedMap<String, SortedSet<String>> hostsByAccount, List<Diagnostic> diagnostics) {

    /**
     * Checks the hosts that a plan creates or replaces. If a cloud cannot be queried, the result
     * has a warning.
     */
    public static AccountCheck of(Plan plan, OperationContext context) throws InterruptedException {
        return run(plan, context, /* answerRequired= */ false);
    }

    /**
     * Checks a plan that is about to be applied. If the plan also destroys a host, failing to query
     * a cloud is an error instead of a warning. Otherwise the apply could drain and delete that
     * host, and then fail to create the new one.
     */
    public static AccountCheck beforeApply(Plan plan, OperationContext context) throws InterruptedException {
        return run(
                plan,
                context,
                hostChanges(plan).stream()
                        .anyMatch(change -> NewHost.deletedBy(change).isPresent()));
    }

    private static AccountCheck run(Plan plan, OperationContext context, boolean answerRequired)
            throws InterruptedException {
        AccountQueries queries = new AccountQueries(
                settings -> new Site(
                        new Ownership(plan.topology(), plan.lineage()),
                        context.directory(),
                        context.dataDirectory(),
                        settings,
                        line -> context.listener().onEvent(new Event.ReadProgress(line))),
                answerRequired);
        Map<String, List<NewHost>> byDriver = NewHost.among(hostChanges(plan)).stream()
                .collect(Collectors.groupingBy(host -> host.spec().driver(), TreeMap::new, Collectors.toList()));
        for (Map.Entry<String, List<NewHost>> hosts : byDriver.entrySet()) {
            queries.check(Drivers.named(hosts.getKey()), hosts.getValue());
        }
        return queries.result();
    }

    private static List<Change> hostChanges(Plan plan) {
        return plan.changes().stream()
                .filter(change -> change.address().kind().equals(HostType.KIND))
                .toList();
    }

    /** Returns whether a host certainly cannot be created. */
    public boolean hasErrors() {
        return diagnostics.stream().anyMatch(Diagnostic::isError);
    }
}
