package io.skep.cli.command.connect;

import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.provision.tls.context.TlsEngine;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the {@code docker} flags that connect to a host's engine over TLS. Reads only the state. */
@Command(
        name = "config",
        description = "Print docker flags that connect to an engine over TLS.",
        footer = "  skep config manager-1")
public final class ConfigCommand extends ChildCommand {
    @Mixin
    private final TlsEngineOptions selected = new TlsEngineOptions();

    @Override
    public Integer call() {
        TlsEngine engine = selected.find(skep());
        skep().context()
                .withoutRedaction()
                .out()
                .println(io.skep.plans.remote.Command.quoteAll(List.of(
                        "--tlsverify",
                        "--tlscacert=" + engine.certificateDirectory().resolve("ca.pem"),
                        "--tlscert=" + engine.certificateDirectory().resolve("cert.pem"),
                        "--tlskey=" + engine.certificateDirectory().resolve("key.pem"),
                        "-H=" + engine.endpoint())));
        return ExitCode.SUCCESS.number();
    }
}
