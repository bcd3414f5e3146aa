package io.skep.drivers.virtualbox;

import io.skep.plans.remote.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An immutable invocation of VBoxManage. It never contains a secret.
 *
 * @param words the arguments after {@code VBoxManage}
 * @param limit the time after which the command is aborted
 */
record VBoxCommand(List<String> words, Duration limit) {

    VBoxCommand {
        words = List.copyOf(words);
    }

    static VBoxCommand of(String... words) {
        return new VBoxCommand(List.of(words), Duration.ofMinutes(2));
    }

    VBoxCommand with(String... more) {
        List<String> all = new ArrayList<>(words);
        all.addAll(List.of(more));
        return new VBoxCommand(all, limit);
    }

    VBoxCommand within(Duration other) {
        return new VBoxCommand(words, other);
    }

    /** Returns the command line, quoted for a shell. */
    @Override
    public String toString() {
        return "VBoxManage " + Command.quoted(words);
    }
}
