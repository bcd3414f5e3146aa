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

/**
 * Writes the cloud-init seed that configures a machine's keys, addresses and shared folders. The seed is rewritten if
 * the SSH key was lost.
 */
record FirstBootConfig(Site site) {

    /**
     * Writes the seed of a machine, which must not be running. A new seed makes the machine configure itself again
     * while keeping the data on its disk. Returns the machine's public keys as JSON, which the caller stores under
     * {@link VirtualMachine#ACCESS}.
     */
    String writeSeed(VirtualMachine machine, HostTag tag, VirtualBoxSettings settings, String address) {
        String authorizedKey = new LoginKey(site, "virtualbox").ensure();
        SshKey hostKey = SshKey.make(tag.name());
        CloudInit cloudInit = new CloudInit(tag.name(), VmSettings.USER, hostKey, authorizedKey);
        NoCloudSeed seed = new NoCloudSeed(
                UUID.randomUUID().toString(),
                tag.name(),
                NoCloudSeed.userData(cloudInit, mounts(settings)),
                settings.vmSettings().networkConfig(address));
        AtomicFile.write(machine.seed(), seed.image());
        return VirtualMachine.accessJson(hostKey.publicLine(), authorizedKey);
    }

    /** Returns the name of the VirtualBox shared folder for a mount point in the host. */
    static String shareName(String mountPoint) {
        return mountPoint.substring(1).replace('/', '-');
    }

    private static Optional<String> mounts(VirtualBoxSettings settings) {
        if (settings.sharedFolders().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(settings.sharedFolders().keySet().stream()
                .map(mountPoint ->
                        "  - [ \"" + shareName(mountPoint) + "\", \"" + mountPoint + "\", vboxsf, nofail ]\n")
                .collect(Collectors.joining("", "#cloud-config\nmounts:\n", "")));
    }
}
