package io.skep.cli.command.tools;

import io.skep.cli.editor.EditorSession;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.drivers.registry.BundledServices;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the language server on standard input and output. */
@Command(
        name = "lsp",
        description = {
            "Run the language server for an editor.",
            "It speaks the Language Server Protocol on standard input and output. It runs no program, contacts no host"
                    + " and writes no file."
        },
        footer = {"  skep lsp"})
public final class LspCommand extends ChildCommand {

    /** Some editors add this flag to every server's command. */
    @Option(names = "--stdio", hidden = true)
    @SuppressWarnings("unused")
    private boolean stdio;

    @Override
    public Integer call() throws InterruptedException {
        // Whatever a library prints would corrupt the protocol.
        System.setOut(System.err);
        // The protocol counts bytes, so its messages bypass the writers that escape text.
        boolean wasShutDown = BundledServices.LIBRARIES
                .load("lsp", EditorSession.class)
                .serve(skep().context(), new FileOutputStream(FileDescriptor.out));
        return (wasShutDown ? ExitCode.SUCCESS : ExitCode.FAILED).number();
    }
}
