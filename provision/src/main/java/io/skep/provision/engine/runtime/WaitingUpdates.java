package io.skep.provision.engine.runtime;

import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageOffer;
import io.skep.provision.engine.installer.PackageOffers;
import io.skep.provision.engine.installer.registry.Installers;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the updates of containerd and runc that a host's package indexes have, for {@code skep doctor}. */
public final class WaitingUpdates {

    private static final String CHECK = "updates";

    private WaitingUpdates() {}

    public static List<Problem> check(String name, ReadOnlyConnection host)
            throws RemoteException, InterruptedException {
        return Installers.find(HostFacts.of(host)).orElse(null) instanceof EngineInstaller.WithRuntime installer
                ? problems(name, PackageOffers.read(host, installer))
                : List.of();
    }

    static List<Problem> problems(String host, PackageOffers offers) {
        List<Problem> problems = new ArrayList<>();
        for (PackageOffer offer : offers.installedRuntime()) {
            String installed = offer.name() + " " + offer.installed().orElseThrow();
            Optional<String> patch = RuntimeUpgrade.patchOf(offer);
            patch.ifPresent(version -> problems.add(Problem.warning(
                    CHECK,
                    host,
                    installed + " has an update to " + version,
                    "Set patch_level in the engine block to a new value, and run `skep apply`")));
            offer.updates().stream()
                    .findFirst()
                    .filter(newest -> !patch.equals(Optional.of(newest)))
                    .ifPresent(newest -> problems.add(Problem.warning(
                            CHECK,
                            host,
                            installed + " has a new major version, " + newest + ", which patch_level leaves out",
                            "The next upgrade of the engine installs it. To have it earlier, drain the node, upgrade"
                                    + " the package on the host, and restart the engine")));
        }
        return problems;
    }
}
