package io.skep.provision.engine.installer;

import io.skep.plans.remote.Scripts;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds what rpm says is installed to the versions that dnf or zypper lists. */
public final class InstalledRpms {

    /** A script line that prints the installed packages of the runtime. */
    public static final String LIST_RUNTIME = "rpm -q --qf '=installed %{NAME} %{VERSION}-%{RELEASE}\\n' "
            + String.join(" ", PackageOffers.RUNTIME_PACKAGES) + " | grep '^='\n";

    private InstalledRpms() {}

    /**
     * Returns the offers.
     *
     * @param listing has the output of {@link #LIST_RUNTIME}
     * @param versions the versions of each package, newest first
     */
    public static PackageOffers offers(
            String listing, Map<String, List<String>> versions, String engine, String containerd) {
        List<String> installed = Scripts.answers(listing.lines()).getOrDefault("installed", List.of());
        List<PackageOffer> runtime = PackageOffers.RUNTIME_PACKAGES.stream()
                .map(name -> offer(name, installed, versions))
                .toList();
        return new PackageOffers(
                offer(engine, installed, versions),
                Optional.of(offer(containerd, installed, versions)),
                PackageOffers.installedAmong(runtime),
                /* outdated= */ false);
    }

    private static PackageOffer offer(String name, List<String> installed, Map<String, List<String>> versions) {
        Optional<String> present = installed.stream()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length() + 1))
                .findFirst();
        return PackageOffer.ofNewest(name, present, versions.getOrDefault(name, List.of()));
    }
}
