package io.skep.provision.login;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hook.HookEvent;
import io.skep.plans.hook.Hooks;
import io.skep.plans.hook.RunHook;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.ServerSurvey;
import io.skep.plans.text.Wording;
import io.skep.provision.warning.EngineWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reports the existing servers on which a plan sets up an engine, but to which it could not log in.
 *
 * <p>They share one warning, because the login may work by the time of the apply. For example, the same plan may create
 * the jump host, or only the job that applies the plan has the key.
 */
public final class LoginCheck implements PlanCheck {
    private static final int MAX_NAMES = 5;
    private static final int MAX_CAUSES = 3;

    /** A server that is new to the state has refused the login, and nothing in the plan could change that. */
    private record RefusedLogin(String detail) implements Diagnostic.Extra {}

    /** Returns the errors for a plan that is applied with the credentials that made it. */
    public static List<Diagnostic> beforeApply(List<Diagnostic> warnings) {
        return warnings.stream()
                .flatMap(warning -> warning.extras().stream())
                .filter(RefusedLogin.class::isInstance)
                .map(RefusedLogin.class::cast)
                .map(refusal -> Diagnostic.error("Cannot log in to a server", refusal.detail()))
                .toList();
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<RefusedLogin> refusals = new ArrayList<>();
        SortedMap<Address, String> unread = new TreeMap<>();
        for (Address host : context.desiredAddresses(Kinds.HOST)) {
            if (!(context.observed(host) instanceof Observed.Present server) || !isSetUpByPlan(context, host)) {
                continue;
            }
            HostOutputs values = HostOutputs.of(server.values());
            Optional<String> cause = whyUnread(context, host.engine());
            if (cause.isEmpty() || !values.isMadeElsewhere()) {
                continue;
            }
            boolean mayBeRepaired = changesProviderResources(context) || mayPrepareLogin(context, host);
            boolean isRefusedForGood = hasRefused(context, host) && !context.isStored(host) && !mayBeRepaired;
            if (values.isGeneric() && isRefusedForGood) {
                refusals.add(new RefusedLogin(context.describe(host) + ": " + asSentence(cause.get())));
            }
            if (values.isGeneric() || !mayBeRepaired) {
                // A provider's VM that may be repaired gets no warning: it often answers only once its other resources
                // exist.
                unread.put(host, cause.get());
            }
        }
        return unread.isEmpty() ? List.of() : List.of(warning(unread).with(refusals));
    }

    private static boolean isSetUpByPlan(PlanContext context, Address host) {
        return context.change(host.engine()) instanceof Change.Create
                && !context.reachability(host).isStopped()
                && !context.isPending(host)
                && !(context.change(host) instanceof Change.Replace);
    }

    private static boolean hasRefused(PlanContext context, Address host) {
        return context.survey(ServerSurvey.class)
                .filter(survey -> survey.refused().contains(host))
                .isPresent();
    }

    private static Optional<String> whyUnread(PlanContext context, Address engine) {
        return context.observed(engine) instanceof Observed.Unreachable unreachable
                ? Optional.of(unreachable.reason())
                : Optional.empty();
    }

    /** Any provider's resource may write a key file or authorize a key, even if the host does not refer to it. */
    private static boolean changesProviderResources(PlanContext context) {
        return context.providerResources().stream().anyMatch(resource -> isChanged(context, resource));
    }

    /** Returns whether a hook runs before the first login, or the plan changes something that the host needs, such as its jump host. */
    private static boolean mayPrepareLogin(PlanContext context, Address host) {
        boolean hasHook = context.change(host) instanceof Change.Create
                && !Hooks.of(context)
                        .steps(HookEvent.AFTER_CREATE, host, RunHook.CREATE)
                        .isEmpty();
        return hasHook || context.dependencies(host).stream().anyMatch(needed -> isChanged(context, needed));
    }

    private static boolean isChanged(PlanContext context, Address address) {
        return !(context.change(address) instanceof Change.NoOp);
    }

    private static Diagnostic warning(SortedMap<Address, String> causes) {
        String listed = causes.values().stream()
                .limit(MAX_CAUSES)
                .map(cause -> "\n- " + asSentence(cause))
                .collect(Collectors.joining());
        return EngineWarnings.SERVER_NOT_READ
                .about(
                        causes.keySet(),
                        "skep could not read " + Wording.list(causes.keySet(), MAX_NAMES)
                                + ". If an engine already runs there, the apply may restart it and its containers."
                                + listed)
                .withHint("Fix the connection and plan again. An apply fails unless it can log in by then.");
    }

    /** Ends a cause with a period, and puts a final command in backticks, which keep it from being wrapped. */
    private static String asSentence(String cause) {
        if (cause.contains(" run: ")) {
            return cause.replaceFirst(" run: (.*)$", " run `$1`.");
        }
        return cause.endsWith(".") ? cause : cause + ".";
    }
}
