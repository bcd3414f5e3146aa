package io.skep.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Formats the help. The top-level help lists the commands in groups, one line each. A command's own help shows its
 * picocli footer under the heading "Examples".
 */
final class HelpLayout {
    private HelpLayout() {}

    static void apply(CommandLine skep) {
        applyHeadings(skep);
        skep.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        skep.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> renderGroups());
        // The options follow the commands, so that the everyday ones are on the first screen.
        List<String> sections = new ArrayList<>(skep.getHelpSectionKeys());
        sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        sections.add(
                sections.indexOf(UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING),
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        skep.getCommandSpec()
                .usageMessage()
                .sectionKeys(sections)
                .footerHeading("%n")
                .footer("Run `skep COMMAND -help` for a command's options and examples.");
    }

    private static void applyHeadings(CommandLine command) {
        command.getCommandSpec()
                .usageMessage()
                .abbreviateSynopsis(true)
                .descriptionHeading("%n")
                .parameterListHeading("%nArguments:%n")
                .optionListHeading("%nOptions:%n")
                .commandListHeading("%nCommands:%n")
                .footerHeading("%nExamples:%n");
        command.getSubcommands().values().forEach(HelpLayout::applyHeadings);
    }

    private static String renderGroups() {
        StringBuilder text = new StringBuilder();
        for (Subcommands.HelpGroup group : Subcommands.GROUPS) {
            text.append('\n').append(group.heading()).append(":\n");
            for (Subcommands.Subcommand command : group.commands()) {
                String summary = CommandLine.Model.CommandSpec.forAnnotatedObject(
                                command.factory().get())
                        .usageMessage()
                        .description()[0];
                text.append("  %-14s%s\n".formatted(command.name(), summary));
            }
        }
        return text.toString();
    }
}
