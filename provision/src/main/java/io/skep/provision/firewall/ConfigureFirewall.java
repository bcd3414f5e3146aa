package io.skep.provision.firewall;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Observed;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Installs or changes a host's firewall without locking skep out. The new rules are first loaded as
 * a <em>trial</em>, which a timer on the host undoes. skep then confirms the trial over a new
 * connection. If it cannot connect, the previous rules come back.
 */
public record ConfigureFirewall(Address address, Entries spec) implements Step {

    @Override
    public Address target() {
        return address.host();
    }

    @Override
    public boolean changesOnlyItsHost() {
        return true;
    }

    @Override
    public String title() {
        return "Configure the firewall on " + address.label();
    }

    /**
     * Declares that the step may close ports, unless the plan creates the machine, because nothing
     * listens on a new machine. A replaced {@code generic} host does not count as new: its
     * replacement is an existing server, on which programs may already listen.
     */
    @Override
    public List<Effect> effects(PlanContext context) {
        boolean isInUse = context.change(target()) instanceof Change.Replace replace
                ? HostOutputs.of(replace.after()).isGeneric()
                : !(context.observed(target()) instanceof Observed.Absent);
        return isInUse ? List.of(new Effect.ClosesPorts(target())) : List.of();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        List<String> problems = FirewallBlock.problems(context.resolveDeferred(spec));
        if (!problems.isEmpty()) {
            throw new UserError(address + ": " + String.join("; ", problems));
        }
        FirewallSpec resolved = FirewallSpec.of(context.resolve(spec));
        Connection host = context.connect(target());
        FirewallStatus status = FirewallStatus.read(host, target(), context.outputs(target()));
        HostFacts facts = HostFacts.of(host);
        if (!facts.usesSystemd() && !facts.init().equals("openrc")) {
            throw new UserError(address.label() + ": loading the firewall at boot needs systemd or OpenRC, but the"
                    + " host runs " + facts.init() + ". Remove the host's firewall block");
        }
        if (!status.has("nft")) {
            installNftables(context, host, facts);
        }
        FirewallScripts.requireSuccess(
                host.run(RuleService.FIREWALL.install()), target(), "cannot install the firewall");
        Members.write(host, address, resolved.member() ? Members.current(context, Set.of()) : new TreeSet<>());
        CommandResult trial = tryRules(host, Ruleset.render(resolved, status));
        FirewallScripts.requireSuccess(
                trial,
                target(),
                "cannot load the firewall rules, which need a kernel with nf_tables and connection tracking");
        confirm(host, trial.stdout().strip());
        return FirewallType.outputs(resolved.member());
    }

    @RequiresEffect(Effect.ClosesPorts.class)
    private static CommandResult tryRules(Connection host, String rules) throws RemoteException, InterruptedException {
        return host.run(
                FirewallScripts.withFile(RuleService.FIREWALL.startTrial(FirewallScripts.trialSeconds()), rules));
    }

    private void installNftables(ApplyContext context, Connection host, HostFacts facts)
            throws RemoteException, InterruptedException {
        String advice = "Install nftables on the host ";
        Command install = FirewallScripts.installNftables(facts)
                .orElseThrow(() -> new UserError(
                        address.label() + ": the host has neither nft nor a known package manager. " + advice));
        context.progress("installing nftables");
        CommandResult result = host.runDetached(context.stepId() + "-nftables", install, _ -> {});
        if (!result.isSuccess()) {
            List<String> lines =
                    (result.stdout() + result.stderr()).strip().lines().toList();
            throw new UserError(address.label() + ": cannot install nftables: "
                    + String.join("; ", lines.subList(Math.max(0, lines.size() - 3), lines.size())) + ". " + advice);
        }
    }

    /**
     * Confirms the trial over a new connection. The existing connection would not show that skep
     * can still connect, because the rules accept established connections.
     */
    private void confirm(Connection host, String trial) throws RemoteException, InterruptedException {
        CommandResult result;
        try {
            result = host.runOnNewConnection(RuleService.FIREWALL.confirm(trial));
        } catch (RemoteException failure) {
            throw new RemoteException(
                            address.label() + ": skep cannot open a new connection with the new firewall rules ("
                                    + failure.getMessage() + "). " + undo(host, trial),
                            /* retryable= */ false,
                            failure)
                    .advising(
                            NextStep.manual(
                                    "Add the address from which the host sees skep connect, or that of its jump host, to ssh_from."));
        }
        if (!result.isSuccess()) {
            throw new RemoteException(
                            address.label() + ": the new firewall rules were not kept: "
                                    + result.stderr().strip(),
                            /* retryable= */ false)
                    .advising(TimeLimits.raise());
        }
    }

    /** Undoes the trial ahead of the timer if the open connection still works, and describes the outcome. */
    private static String undo(Connection host, String trial) throws InterruptedException {
        String byTimer = "The host undoes the change within " + FirewallScripts.trialSeconds() + " s";
        try {
            return host.run(RuleService.FIREWALL.undo(trial)).isSuccess() ? "The change was undone" : byTimer;
        } catch (RemoteException lost) {
            return byTimer;
        }
    }
}
