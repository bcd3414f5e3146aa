package io.skep.cli.command.connect;

import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.ShellSyntax;
import io.skep.plans.failure.UserError;
import io.skep.provision.tls.context.TlsEngine;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints shell commands that connect {@code docker} to a host's engine over TLS. Reads only the state. */
@Command(
        name = "env",
        description = {
            "Print variables that connect docker to an engine over TLS.",
            "Load them with: eval \"$(skep env HOST)\""
        },
        footer = "  skep env manager-1")
public final class EnvCommand extends ChildCommand {
    @Mixin
    private final TlsEngineOptions selected = new TlsEngineOptions();

    @Option(
            names = "--shell",
            paramLabel = "SHELL",
            description = "The target shell: sh, fish, powershell, cmd, tcsh or emacs. Default: detected from $SHELL.")
    private @Nullable String shell;

    @Option(
            names = {"-u", "--unset"},
            description = "Print commands that unset the variables.")
    private boolean unset;

    @Override
    public Integer call() {
        PrintWriter out = skep().context().withoutRedaction().out();
        ShellSyntax syntax = shellSyntax();
        if (unset) {
            for (String name :
                    new String[] {"DOCKER_TLS_VERIFY", "DOCKER_HOST", "DOCKER_CERT_PATH", "DOCKER_MACHINE_NAME"}) {
                out.println(syntax.unset(name));
            }
        } else {
            TlsEngine engine = selected.find(skep());
            out.println(syntax.set("DOCKER_TLS_VERIFY", "1"));
            out.println(syntax.set("DOCKER_HOST", engine.endpoint()));
            out.println(
                    syntax.set("DOCKER_CERT_PATH", engine.certificateDirectory().toString()));
            out.println(syntax.set("DOCKER_MACHINE_NAME", engine.name()));
        }
        String arguments =
                unset ? " -unset" : selected.host().map(host -> " " + host).orElse("");
        out.println(syntax.usageHint(skep().invocation() + " env" + arguments));
        return ExitCode.SUCCESS.number();
    }

    private ShellSyntax shellSyntax() {
        return shell == null
                ? ShellSyntax.detect(skep().context().environment())
                : ShellSyntax.fromName(shell)
                        .orElseThrow(() -> new UserError("Unsupported shell \"" + shell + "\". Supported shells: "
                                + String.join(", ", ShellSyntax.names()) + "."));
    }
}
