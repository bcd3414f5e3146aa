package io.skep.cli.command.operate;

import io.skep.cli.session.SessionOptions;
import io.skep.plans.failure.UserError;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Drains hosts and powers them off. */
@Command(
        name = "stop",
        description = {
            "Drain hosts and power them off.",
            "The hosts keep their disks, and the next apply starts them again. Exits with 8 and changes nothing if a service would lose tasks or the managers would lose quorum."
        },
        footer = {"  skep stop worker-1", "  skep stop -all"})
public final class StopCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Mixin
    private final PowerOptions power = new PowerOptions();

    @Option(names = "--kill", description = "Force a power-off instead of a graceful shutdown (lab, qemu, virtualbox).")
    private boolean kill;

    @Option(
            names = "--save",
            description = "Suspend the hosts: save their memory so that they resume on start (virtualbox).")
    private boolean save;

    @Override
    public Integer call() throws Exception {
        if (kill && save) {
            throw new UserError("-kill and -save are mutually exclusive. Specify only one of them.");
        }
        if (kill) {
            return PowerAction.KILL.run(options, power);
        }
        return (save ? PowerAction.SAVE : PowerAction.STOP).run(options, power);
    }
}
