package io.skep.drivers.virtualbox;

import io.skep.drivers.CloudInit;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.drivers.vm.NoCloudSeed;
import io.skep.drivers.vm.VmSettings;
import io.skep.plans.core.format.AtomicFile;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Lays out what a machine's system sets itself up by: keys, addresses, shared folders. Done anew where the login key was lost. */
record FirstBootConfig(Site site) {

    /**
     * The machine must not run; with another seed its system sets itself up again and keeps what is on its disk. Gives how one logs in then,
     * for {@link VirtualMachine#ACCESS}.
     */
    String prepare(VirtualMachine machine, HostTag tag, VirtualBoxSettings settings, String address) {
        String login = new LoginKey(site, "virtualbox").ensure();
        SshKey hostKey = SshKey.make(tag.name());
        CloudInit cloudInit = new CloudInit(tag.name(), VmSettings.USER, hostKey, login);
        NoCloudSeed seed = new NoCloudSeed(
                UUID.randomUUID().toString(),
                tag.name(),
                NoCloudSeed.userData(cloudInit, mounts(settings)),
                settings.machine().lan(address));
        AtomicFile.write(machine.seed(), seed.image());
        return VirtualMachine.access(hostKey.publicLine(), login);
    }

    /** The name under which a folder is offered to the machine. */
    static String share(String place) {
        return place.substring(1).replace('/', '-');
    }

    private static Optional<String> mounts(VirtualBoxSettings settings) {
        if (settings.folders().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(settings.folders().keySet().stream()
                .map(place -> "  - [ \"" + share(place) + "\", \"" + place + "\", vboxsf, nofail ]\n")
                .collect(Collectors.joining("", "#cloud-config\nmounts:\n", "")));
    }
}
