package io.skep.drivers.virtualbox;

import io.skep.plans.remote.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An immutable invocation of VBoxManage. It never contains a secret.
 *
 * @param args the arguments after {@code VBoxManage}
 * @param timeout the time after which the command is aborted
 */
record VBoxCommand(List<String> args, Duration timeout) {

    VBoxCommand {
        args = List.copyOf(args);
    }

    static VBoxCommand of(String... args) {
        return new VBoxCommand(List.of(args), Duration.ofMinutes(2));
    }

    VBoxCommand with(String... extraArgs) {
        List<String> all = new ArrayList<>(args);
        all.addAll(List.of(extraArgs));
        return new VBoxCommand(all, timeout);
    }

    VBoxCommand withTimeout(Duration newTimeout) {
        return new VBoxCommand(args, newTimeout);
    }

    /** Returns the command line, quoted for a shell. */
    @Override
    public String toString() {
        return "VBoxManage " + Command.quoteAll(args);
    }
}
