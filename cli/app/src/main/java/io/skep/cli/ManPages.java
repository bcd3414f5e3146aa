package io.skep.cli;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepVersion;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import picocli.CommandLine;
import picocli.codegen.docgen.manpage.ManPageGenerator;

/** Writes one man page for each command, as AsciiDoc, into the directory that its argument names. Only the package build runs it. */
final class ManPages {
    private ManPages() {}

    public static void main(String[] arguments) throws IOException {
        PrintWriter discarded = new PrintWriter(Writer.nullWriter());
        CommandLine skep = CommandLines.withAllSubcommands(CommandContext.system(discarded, discarded));
        setVersion(skep);
        System.exit(ManPageGenerator.generateManPage(
                new File(arguments[0]), null, new boolean[0], true, skep.getCommandSpec()));
    }

    private static void setVersion(CommandLine command) {
        command.getCommandSpec().version("skep " + SkepVersion.NUMBER);
        command.getSubcommands().values().forEach(ManPages::setVersion);
    }
}
