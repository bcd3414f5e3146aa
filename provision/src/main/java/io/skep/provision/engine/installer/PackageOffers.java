package io.skep.provision.engine.installer;

import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Optional;

/**
 * What a host's package indexes offer of an engine and of its runtime, which is containerd and runc.
 *
 * @param containerd the containerd that goes with this source's engine; empty if the package manager does not say
 * @param installedRuntime the installed packages of the runtime, from whichever source
 * @param outdated whether an installation would update the indexes first, and so may find other versions
 */
public record PackageOffers(
        PackageOffer engine, Optional<PackageOffer> containerd, List<PackageOffer> installedRuntime, boolean outdated) {

    /** The packages that hold containerd or runc. Docker's {@code containerd.io} has both. */
    public static final List<String> RUNTIME_PACKAGES = List.of("containerd", "containerd.io", "runc");

    /** Reads the indexes as they are. A host that has none offers nothing. */
    public static PackageOffers read(ReadOnlyConnection host, EngineInstaller installer)
            throws RemoteException, InterruptedException {
        return installer.parseOffers(host.query(installer.listOffers()).stdout());
    }

    /** Returns the installed ones among the offers of the {@link #RUNTIME_PACKAGES}. */
    public static List<PackageOffer> installedAmong(List<PackageOffer> runtime) {
        return runtime.stream().filter(offer -> offer.installed().isPresent()).toList();
    }
}
