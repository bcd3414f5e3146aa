package io.skep.swarm.impact;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.HostEngines;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the containers and volumes on the hosts that a plan interrupts, and works out each one's {@link HostImpact}.
 */
public final class HostSurvey {

    private static final String LIVE_RESTORE = "live-restore";

    private final ReadContext context;
    private final PlanEffects effects;
    private final Map<Address, Change> changes;

    HostSurvey(ReadContext context, List<Change> changes, PlanEffects effects) {
        this.context = context;
        this.effects = effects;
        this.changes = changes.stream()
                .filter(change -> change.address().is(Kinds.ENGINE))
                .collect(Collectors.toMap(Change::address, change -> change));
    }

    /** Returns the hosts whose engines the refresh has found, whether or not a partial plan covers them. */
    public static List<Address> withEngines(ReadContext context, List<Change> changes) {
        return Stream.concat(changes.stream().map(Change::address), context.outputs(Kinds.ENGINE).keySet().stream())
                .filter(address -> address.is(Kinds.ENGINE) && context.observed(address) instanceof Observed.Present)
                .map(Address::host)
                .distinct()
                .sorted()
                .toList();
    }

    List<HostImpact> read(int parallelism) throws InterruptedException {
        return FanOut.map(List.copyOf(HostImpact.affectedHosts(effects)), parallelism, this::read);
    }

    private HostImpact read(Address host) throws InterruptedException {
        Observed engine = context.observed(host.engine());
        boolean losesContents = HostImpact.losesContents(host, effects);
        if (engine instanceof Observed.Absent
                || context.observed(host) instanceof Observed.Absent
                || (context.reachability(host).isStopped() && !losesContents)) {
            return HostImpact.untouched(host);
        } else if (engine instanceof Observed.Unreachable) {
            // The refresh has waited for this host already.
            return HostImpact.unread(host);
        }
        try {
            HostContents contents = HostContents.read(context, host, HostEngines.reader(context, host), losesContents);
            boolean containersSurviveRestart = contents.liveRestore() && !mayEndLiveRestore(host.engine());
            return HostImpact.of(host, contents, effects, containersSurviveRestart);
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED, "the containers on " + host.label() + " were not listed: " + FailureMessage.of(e));
            return HostImpact.unread(host);
        }
    }

    /**
     * Returns whether the plan may turn {@code live-restore} off. The engine then stops the running containers when it
     * starts again.
     */
    private boolean mayEndLiveRestore(Address engine) {
        return switch (changes.getOrDefault(engine, new Change.NoOp(engine))) {
            case Change.NoOp _, Change.Forget _ -> false;
            case Change.Delete _, Change.Replace _ -> true;
            case Change.Create create -> {
                Value setting = Values.entriesOf(create.after(), "options").get(LIVE_RESTORE);
                yield !setting.equals(Value.NOTHING) && !setting.equals(Values.bool(true));
            }
            case Change.Update update ->
                update.differences().stream()
                        .map(Difference::path)
                        .anyMatch(path ->
                                path.contains(LIVE_RESTORE) || path.equals("options") || path.equals("hardening"));
        };
    }
}
