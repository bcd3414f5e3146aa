package io.skep.cli.init;

import io.skep.drivers.generic.sshconfig.LocalUser;
import io.skep.drivers.generic.sshconfig.SshHostConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The machines of {@code vagrant ssh-config}, which prints an OpenSSH configuration with a section for each. */
public record VagrantInventory(String name, String text, LocalUser person) {

    /** Vagrant has ssh accept every host key; here they are kept in a file beside the topology. */
    private static final String KNOWN_HOSTS = "known_hosts";

    /** In the order in which they are printed. */
    public List<InventoryHost> machines() {
        List<InventoryHost> machines = new ArrayList<>();
        for (String host : SshHostConfig.named(name, text)) {
            SshHostConfig found = SshHostConfig.of(name, text, host, person);
            boolean listed =
                    !found.knownHosts().isEmpty() && !found.knownHosts().contains(Path.of("/dev/null"));
            machines.add(new InventoryHost(
                    host,
                    found.hostName(),
                    Optional.of(found.user()),
                    found.identityFiles().stream().findFirst(),
                    found.port(),
                    Optional.of(listed ? found.knownHosts().getFirst().toString() : KNOWN_HOSTS)));
        }
        return machines;
    }
}
