package io.skep.drivers.host.account;

import io.skep.drivers.Site;
import io.skep.drivers.host.account.AccountQueries.Occasion;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.apply.Ownership;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.ProgressLine;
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
     * Checks the hosts that a plan creates or replaces. Other credentials may apply the plan, so it is only a warning
     * if a cloud cannot be queried, or denies something to these.
     */
    public static AccountCheck of(Plan plan, OperationContext context) throws InterruptedException {
        return run(plan, context, Occasion.PLAN);
    }

    /**
     * Checks a plan that is about to be applied, with the credentials that will apply it, so a denial is an error. If
     * the plan also destroys a host, so is failing to query a cloud. Otherwise the apply could drain and delete that
     * host, and then fail to create the new one.
     */
    public static AccountCheck beforeApply(Plan plan, OperationContext context) throws InterruptedException {
        boolean destroysHost = plan.changes().stream()
                .anyMatch(change -> change.address().is(Kinds.HOST)
                        && NewHost.deletedBy(change).isPresent());
        return run(plan, context, destroysHost ? Occasion.APPLY_THAT_DESTROYS : Occasion.APPLY);
    }

    private static AccountCheck run(Plan plan, OperationContext context, Occasion occasion)
            throws InterruptedException {
        Site topology = new Site(
                new Ownership(plan.topology(), plan.lineage()),
                context.directory(),
                context.dataDirectory(),
                Entries.NONE,
                line -> context.listener().onEvent(new Event.ReadProgress(ProgressLine.parse(line))));
        AccountQueries queries = new AccountQueries(topology, occasion);
        Map<String, List<NewHost>> byDriver = NewHost.among(plan.changes(), plan.desired()).stream()
                .collect(Collectors.groupingBy(host -> host.spec().driver(), TreeMap::new, Collectors.toList()));
        for (Map.Entry<String, List<NewHost>> hosts : byDriver.entrySet()) {
            queries.check(Drivers.named(hosts.getKey()), hosts.getValue());
        }
        return queries.result();
    }
}
