package io.skep.drivers.generic.inventory;

import io.skep.drivers.generic.sshconfig.LocalUser;
import io.skep.drivers.generic.sshconfig.SshHostConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the output of {@code vagrant ssh-config}, which is an OpenSSH configuration with a section for each machine.
 */
public record VagrantInventory(String name, String text, LocalUser localUser) {

    /** Vagrant makes ssh accept any host key. skep instead keeps the keys in this file, next to the topology. */
    private static final String KNOWN_HOSTS = "known_hosts";

    /** Returns the machines in the order in which Vagrant prints them. */
    public List<InventoryHost> machines() {
        List<InventoryHost> machines = new ArrayList<>();
        for (String host : SshHostConfig.hostAliases(name, text)) {
            SshHostConfig config = SshHostConfig.of(name, text, host, localUser);
            boolean hasKnownHostsFile =
                    !config.knownHosts().isEmpty() && !config.knownHosts().contains(Path.of("/dev/null"));
            machines.add(new InventoryHost(
                    host,
                    config.hostName(),
                    Optional.of(config.user()),
                    config.identityFiles().stream().findFirst(),
                    config.port(),
                    Optional.of(
                            hasKnownHostsFile ? config.knownHosts().getFirst().toString() : KNOWN_HOSTS)));
        }
        return machines;
    }
}
