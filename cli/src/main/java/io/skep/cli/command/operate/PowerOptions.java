package io.skep.cli.command.operate;

import io.skep.cli.operation.HostSelection;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What may be typed behind {@code stop}, {@code start} and {@code restart}. */
final class PowerOptions {
    @Parameters(arity = "0..*", paramLabel = "HOST", description = "Host names or resource addresses.")
    private final List<String> named = new ArrayList<>();

    @Option(names = "--all", description = "Every host in the state.")
    private boolean all;

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean approved;

    boolean all() {
        return all;
    }

    boolean approved() {
        return approved;
    }

    /** The hosts that are meant. */
    SortedSet<Address> hosts(ReadContext window) {
        if (all == !named.isEmpty()) {
            throw new UserError("Which hosts? Type their names, or -all.");
        }
        return all ? new TreeSet<>(window.outputs("host").keySet()) : HostSelection.of(window, named);
    }

    /** The same words, for typing them again. */
    String typed() {
        return all ? "-all" : DrainCommand.quoted(named);
    }
}
