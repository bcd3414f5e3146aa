package io.skep.cli.session;

import io.skep.cli.report.LinePrinter;
import picocli.CommandLine.Mixin;

/** A command that works on the whole topology, in a {@link CommandSession} that its options open. */
public abstract class TopologyCommand extends ChildCommand {

    @Mixin
    protected final SessionOptions options = new SessionOptions();

    protected LinePrinter printer() {
        return new LinePrinter(options.output().json(), out());
    }
}
