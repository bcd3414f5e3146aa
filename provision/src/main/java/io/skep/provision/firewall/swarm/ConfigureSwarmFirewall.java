package io.skep.provision.firewall.swarm;

import static io.skep.provision.firewall.swarm.SwarmFirewallType.SERVICE;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.firewall.FirewallScripts;
import io.skep.provision.firewall.Members;
import io.skep.provision.warning.SettingWarnings;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * Admits only members to the swarm's ports on a host. The rules start as a trial, which a timer on the host undoes. On a
 * running node, they are confirmed only once no node has lost contact.
 *
 * @param joins whether the host is yet to join the swarm, which it must not do with open ports. On a running node they
 *     are open already, so a failure only warns.
 */
public record ConfigureSwarmFirewall(Address address, Entries spec, boolean joins) implements Step.Harmless {

    @Override
    public Address target() {
        return address.host();
    }

    @Override
    public String title() {
        return "Restrict the swarm ports on " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        SwarmFirewallOutputs outputs;
        try {
            outputs = configure(context);
        } catch (RemoteException failure) {
            outputs = new SwarmFirewallOutputs(
                    SwarmFirewallOutputs.of(context.outputs(address)).member(),
                    String.valueOf(failure.getMessage()),
                    "");
            if (joins) {
                throw failure.advising(NextStep.manual(outputs.remedy()));
            }
        }
        if (!outputs.problem().isEmpty()) {
            context.warn(SettingWarnings.SWARM_PORTS_OPEN
                    .about(target(), outputs.problem() + ".")
                    .withHint(outputs.remedy()));
        }
        return outputs.toEntries();
    }

    private SwarmFirewallOutputs configure(ApplyContext context) throws RemoteException, InterruptedException {
        Connection host = context.connect(target());
        HostFacts facts = HostFacts.of(host);
        if (!facts.usesSystemd() && !facts.init().equals("openrc")) {
            throw new RemoteException(
                    address.label()
                            + ": restricting the swarm ports at boot needs systemd or OpenRC, but the host runs "
                            + facts.init(),
                    /* retryable= */ false);
        }
        NodeContacts contacts = joins ? NodeContacts.NONE : NodeContacts.read(context);
        SortedSet<String> members = Members.current(context, Set.of());
        run(host, SERVICE.install());
        Members.write(host, address, members);
        long seconds = FirewallScripts.trialSeconds() + contacts.timeToNotice().toSeconds();
        String trial = run(
                host,
                FirewallScripts.withFile(SERVICE.startTrial(seconds), SwarmFirewallType.rules(context.resolve(spec))));
        Optional<String> loss = contacts.awaitLoss(context);
        if (loss.isPresent()) {
            run(host, SERVICE.remove());
            return SwarmFirewallOutputs.undone(
                    address.label() + ": the rules for the swarm ports were undone, because " + loss.get(), members);
        }
        run(host, SERVICE.confirm(trial));
        return SwarmFirewallOutputs.IN_FORCE;
    }

    private String run(Connection host, Command command) throws RemoteException, InterruptedException {
        CommandResult result = host.run(command);
        FirewallScripts.requireSuccess(result, target(), "cannot restrict the swarm ports");
        return result.stdout().strip();
    }
}
