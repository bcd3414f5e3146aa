package io.skep.cli;

import io.skep.cli.context.SkepVersion;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Prints the version. {@link Main} handles a plain {@code skep version} itself; this class provides the help and
 * handles invocations with flags.
 */
@Command(name = "version", description = "Show the version of skep.", footer = "  skep version")
final class VersionCommand extends ChildCommand {
    @Option(names = "--json", description = "Print one JSON document.")
    private boolean json;

    @Override
    public Integer call() {
        spec.commandLine().getOut().println(json ? SkepVersion.json() : SkepVersion.text());
        return ExitCode.SUCCESS.number();
    }
}
