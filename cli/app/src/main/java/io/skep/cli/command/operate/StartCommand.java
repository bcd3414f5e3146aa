package io.skep.cli.command.operate;

import io.skep.cli.session.SessionOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Powers on stopped hosts. */
@Command(name = "start", description = "Power on stopped hosts and activate their nodes.", footer = "  skep start -all")
public final class StartCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Mixin
    private final PowerOptions power = new PowerOptions();

    @Override
    public Integer call() throws Exception {
        return PowerAction.START.run(options, power);
    }
}
