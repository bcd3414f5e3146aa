package io.skep.cli.command.operate;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.HostLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that {@code stop}, {@code start} and {@code restart} share. */
final class PowerOptions {
    @Parameters(arity = "0..*", paramLabel = "HOST", description = "Host names or resource addresses.")
    private final List<String> hostNames = new ArrayList<>();

    @Option(names = "--all", description = "Select every host in the state.")
    private boolean all;

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean autoApprove;

    boolean isAll() {
        return all;
    }

    boolean isAutoApproved() {
        return autoApprove;
    }

    /** Returns the selected hosts. */
    SortedSet<Address> hosts(ReadContext context) {
        if (all == !hostNames.isEmpty()) {
            throw new UserError("Specify either host names or -all.");
        }
        return all ? new TreeSet<>(context.outputs(Kinds.HOST).keySet()) : HostLookup.resolve(context, hostNames);
    }

    /** Returns the host selection as command-line arguments, for suggesting a command. */
    List<String> arguments() {
        return all ? List.of("-all") : hostNames;
    }
}
