package io.skep.drivers.qemu;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.vm.LocalVms;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.Optional;

/** The directory of one QEMU machine, which holds its disk and its metadata. */
record QemuDirectory(MachineDirectory machineDirectory) {

    static final String HOST_KEY = "host_key";
    static final String AUTHORIZED_KEY = "login";
    static final String PRIVATE_ADDRESS = "private_address";
    static final String NAT_NETWORK = "nat_network";
    static final String SSH_PORT = "ssh_port";
    static final String SETTINGS = "settings";

    /**
     * The metadata key that marks a machine as fully created. It is written last, and a machine without it is
     * recreated.
     */
    static final String COMPLETE = "whole";

    /** The metadata under the keys above. A machine without a NAT network was created with QEMU's default and keeps it. */
    record Stored(
            String hostKey,
            @Named(AUTHORIZED_KEY) String authorizedKey,
            String privateAddress,
            Optional<String> natNetwork,
            int sshPort,
            Entries settings,
            @Named(COMPLETE) boolean complete) {}

    private static final SpecReader<Stored> READER = SpecReader.of(Stored.class);

    /** Saves one more metadata entry and returns the updated directory. */
    QemuDirectory saveMetadata(String key, Value value) {
        return new QemuDirectory(machineDirectory.saveMetadata(Entries.NONE.with(key, value)));
    }

    Path path() {
        return machineDirectory.path();
    }

    Stored metadata() {
        return READER.read(machineDirectory.metadata());
    }

    Optional<HostTag> tag() {
        return machineDirectory.tag();
    }

    String name() {
        return machineDirectory.name();
    }

    Path disk() {
        return path().resolve("disk.qcow2");
    }

    Path seed() {
        return path().resolve("seed.iso");
    }

    /** Returns the file that receives the machine's boot output. */
    Path consoleLog() {
        return path().resolve("console.log");
    }

    Path socket() {
        return path().resolve("qmp");
    }

    Path pidFile() {
        return path().resolve("pid");
    }

    boolean isComplete() {
        return metadata().complete();
    }

    int sshPort() {
        return metadata().sshPort();
    }

    String privateAddress() {
        return metadata().privateAddress();
    }

    /** Returns whether the machine accepts the SSH key that is on this computer. */
    boolean acceptsKey(LoginKey key) {
        return key.isOrWas(metadata().authorizedKey());
    }

    Found toFound(boolean running, LoginKey key) {
        boolean reachable = isComplete() && running;
        Optional<Endpoint> endpoint = reachable
                ? Optional.of(LocalVms.endpoint(sshPort(), key, metadata().hostKey()))
                : Optional.empty();
        return new Found(
                path().toString(),
                reachable && acceptsKey(key),
                endpoint,
                Optional.of(privateAddress()),
                metadata().settings());
    }
}
