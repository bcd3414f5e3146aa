package io.skep.cli.command.operate;

import io.skep.cli.session.SessionOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Drains and reboots hosts, one at a time. */
@Command(
        name = "restart",
        description = {
            "Drain and reboot hosts, one at a time.",
            "Exits with 8 and changes nothing if a service would lose tasks or the managers would lose quorum."
        },
        footer = "  skep restart worker-1 worker-2")
public final class RestartCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Mixin
    private final PowerOptions power = new PowerOptions();

    @Override
    public Integer call() throws Exception {
        return PowerAction.RESTART.run(options, power);
    }
}
