package io.skep.cli.command.connect;

import io.skep.cli.access.TlsEngines;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.provision.tls.context.TlsEngine;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Prints the {@code docker} flags that connect to a host's engine over TLS. Reads only the state. */
@Command(
        name = "config",
        description = "Print docker flags that connect to an engine over TLS.",
        footer = "  skep config manager-1")
public final class ConfigCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Parameters(
            arity = "0..1",
            paramLabel = "HOST",
            description = "Host name or resource address. Optional if only one engine has TLS.")
    private @Nullable String host;

    @Option(
            names = "--client",
            paramLabel = "NAME",
            description = "Use this client's certificate. Default: the first client.")
    private @Nullable String client;

    @Override
    public Integer call() {
        TlsEngine engine = TlsEngines.find(skep, Optional.ofNullable(host), Optional.ofNullable(client));
        skep.context()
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
