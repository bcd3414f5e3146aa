package io.skep.provision.wireguard;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.debian.AptScript;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;

/** Installs the packages that a host lacks for the tunnel of the swarm's overlays. */
public record InstallWireGuard(Address address, Address target) implements Step.Harmless {

    @Override
    public String title() {
        return "Install WireGuard on " + target.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String missing = String.join(" ", new TunnelControl(target, DataPathTunnels.DEVICE).missingPackages(context));
        if (missing.isEmpty()) {
            return Entries.NONE;
        }
        context.progress("installing " + missing);
        Connection host = context.connect(target);
        Command install = command(HostFacts.of(host), missing)
                .orElseThrow(() -> failure(missing, "the host has no known package manager"));
        CommandResult result = host.runDetached(context.stepId(), install, _ -> {});
        if (!result.isSuccess()) {
            throw failure(missing, PackageScript.summarizeErrors(result.stdout() + result.stderr()));
        }
        return Entries.NONE;
    }

    private static Optional<Command> command(HostFacts facts, String names) {
        String wait = PackageScript.waitForCloudInit(facts);
        String tool = facts.packageManager();
        return switch (tool) {
            case "apt-get" ->
                Optional.of(AptScript.of(wait
                        + "apt install --no-remove %1$s || { apt update; apt install --no-remove %1$s; }"
                                .formatted(names)));
            case "dnf", "yum" ->
                Optional.of(PackageScript.of(wait + tool + " -y install " + names.replace("iproute2", "iproute")));
            case "zypper" -> Optional.of(PackageScript.of(wait + "zypper --non-interactive install " + names));
            case "apk" -> Optional.of(PackageScript.of(wait + "apk add --update-cache " + names));
            case "pacman" -> Optional.of(PackageScript.of(wait + "pacman -S --noconfirm --needed " + names));
            default -> Optional.empty();
        };
    }

    private RemoteException failure(String names, String cause) {
        return new RemoteException(
                        target.label() + ": cannot install " + names + " to encrypt the traffic between the nodes: "
                                + cause,
                        /* retryable= */ false)
                .advising(TunnelControl.waysOut("Install " + names + " on the host, and apply again."));
    }
}
