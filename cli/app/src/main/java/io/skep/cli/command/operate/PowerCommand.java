package io.skep.cli.command.operate;

import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.plans.failure.UserError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands that power hosts off and on. */
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT, SessionFlags.IMPACT})
public abstract class PowerCommand extends TopologyCommand {

    @Mixin
    private final PowerOptions power = new PowerOptions();

    abstract PowerAction action();

    /** Only {@code restart} has this flag. */
    PreflightOption preflight() {
        return new PreflightOption();
    }

    @Override
    public Integer call() throws Exception {
        return action().run(options, power, preflight());
    }

    /** Drains hosts and powers them off. */
    @Command(
            name = "stop",
            description = {
                "Drain hosts and power them off.",
                "The hosts keep their disks, and the next apply starts them again. Exits with 8 and changes nothing if a service would lose tasks or the managers would lose quorum."
            },
            footer = {"  skep stop worker-1", "  skep stop -all"})
    public static final class Stop extends PowerCommand {
        @Option(
                names = "--kill",
                description = "Force a power-off instead of a graceful shutdown (lab, qemu, virtualbox).")
        private boolean kill;

        @Option(
                names = "--save",
                description = "Suspend the hosts: save their memory so that they resume on start (virtualbox).")
        private boolean save;

        @Override
        PowerAction action() {
            if (kill && save) {
                throw new UserError("-kill and -save are mutually exclusive. Specify only one of them.");
            }
            return kill ? PowerAction.KILL : save ? PowerAction.SAVE : PowerAction.STOP;
        }
    }

    /** Powers on stopped hosts. */
    @Command(
            name = "start",
            description = "Power on stopped hosts and activate their nodes.",
            footer = "  skep start -all")
    public static final class Start extends PowerCommand {
        @Override
        PowerAction action() {
            return PowerAction.START;
        }
    }

    /** Drains and reboots hosts, in the order of an upgrade. */
    @Command(
            name = "restart",
            description = {
                "Drain and reboot hosts, in the order of an upgrade.",
                "Waits for the services to recover before the next host. A host that was drained stays drained.",
                "A node that does not answer counts against upgrade.batch, but one host can always restart.",
                "Exits with 8 and changes nothing if a service would lose tasks or the managers would lose quorum."
            },
            footer = "  skep restart worker-1 worker-2")
    public static final class Restart extends PowerCommand {
        @Option(names = "--force", description = "Restart even if services lose tasks until the host is back.")
        private boolean force;

        @Mixin
        private final PreflightOption preflight = new PreflightOption();

        @Override
        PreflightOption preflight() {
            return preflight;
        }

        @Override
        PowerAction action() {
            return force ? PowerAction.FORCED_RESTART : PowerAction.RESTART;
        }
    }
}
