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

/** The folder of one machine, with its disk, and what is written of it there. */
record QemuDirectory(MachineDirectory marked) {

    static final String HOST_KEY = "host_key";
    static final String LOGIN = "login";
    static final String PRIVATE_ADDRESS = "private_address";
    static final String SSH_PORT = "ssh_port";
    static final String SETTINGS = "settings";

    /** Written last: a machine without it is not whole, and is made anew. */
    static final String WHOLE = "whole";

    /** The same with one more mark, written down. */
    QemuDirectory marked(String key, Value value) {
        return new QemuDirectory(marked.marked(Entries.NONE.with(key, value)));
    }

    Path path() {
        return marked.path();
    }

    Entries marks() {
        return marked.marks();
    }

    Optional<HostTag> tag() {
        return marked.tag();
    }

    String name() {
        return marked.name();
    }

    Path disk() {
        return path().resolve("disk.qcow2");
    }

    Path seed() {
        return path().resolve("seed.iso");
    }

    /** What its system says while it starts. */
    Path console() {
        return path().resolve("console.log");
    }

    Path socket() {
        return path().resolve("qmp");
    }

    Path pid() {
        return path().resolve("pid");
    }

    boolean whole() {
        return Values.boolOf(marks(), WHOLE).orElse(false);
    }

    int sshPort() {
        return Values.longOf(marks(), SSH_PORT).orElse(0L).intValue();
    }

    String privateAddress() {
        return marked.mark(PRIVATE_ADDRESS);
    }

    /** Whether one can log in to it with the key that is here. */
    boolean lets(LoginKey key) {
        return key.exists() && key.ensure().equals(marked.mark(LOGIN));
    }

    Found found(boolean running, LoginKey key) {
        boolean reachable = whole() && running;
        Optional<Endpoint> endpoint = reachable
                ? Optional.of(new Endpoint(
                        "127.0.0.1",
                        sshPort(),
                        VmSettings.USER,
                        Optional.of(key.file().toAbsolutePath()),
                        new HostTrust.PublicKey(marked.mark(HOST_KEY))))
                : Optional.empty();
        return new Found(
                path().toString(),
                reachable && lets(key),
                endpoint,
                Optional.of(privateAddress()),
                Values.entriesOf(marks(), SETTINGS));
    }
}
