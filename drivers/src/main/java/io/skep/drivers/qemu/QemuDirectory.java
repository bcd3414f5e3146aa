package io.skep.drivers.qemu;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.drivers.vm.VmSettings;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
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

    /** Saves one more metadata entry and returns the updated directory. */
    QemuDirectory saveMetadata(String key, Value value) {
        return new QemuDirectory(machineDirectory.saveMetadata(Entries.NONE.with(key, value)));
    }

    Path path() {
        return machineDirectory.path();
    }

    Entries metadata() {
        return machineDirectory.metadata();
    }

    /** Returns the range of the NAT network, or empty for a machine that was created with QEMU's default and keeps it. */
    Optional<String> natNetwork() {
        return Values.textOf(metadata(), NAT_NETWORK);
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
        return Values.boolOf(metadata(), COMPLETE).orElse(false);
    }

    int sshPort() {
        return Values.longOf(metadata(), SSH_PORT).orElse(0L).intValue();
    }

    String privateAddress() {
        return machineDirectory.metadataValue(PRIVATE_ADDRESS);
    }

    /** Returns whether the machine accepts the SSH key that is on this computer. */
    boolean acceptsKey(LoginKey key) {
        return key.exists() && key.ensure().equals(machineDirectory.metadataValue(AUTHORIZED_KEY));
    }

    Found toFound(boolean running, LoginKey key) {
        boolean reachable = isComplete() && running;
        Optional<Endpoint> endpoint = reachable
                ? Optional.of(new Endpoint(
                        "127.0.0.1",
                        sshPort(),
                        VmSettings.USER,
                        Optional.of(key.file().toAbsolutePath()),
                        new HostTrust.PublicKey(machineDirectory.metadataValue(HOST_KEY))))
                : Optional.empty();
        return new Found(
                path().toString(),
                reachable && acceptsKey(key),
                endpoint,
                Optional.of(privateAddress()),
                Values.entriesOf(metadata(), SETTINGS));
    }
}
