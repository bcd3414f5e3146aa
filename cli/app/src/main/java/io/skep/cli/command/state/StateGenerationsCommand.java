package io.skep.cli.command.state;

import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.store.Generations.Generation;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the state's generations, which are the versions of it that the backend has kept. */
@Command(
        name = "generations",
        description = {
            "List the stored generations of the state, newest last.",
            "To restore one, run skep recover -generation=N."
        },
        footer = "  skep state generations")
public final class StateGenerationsCommand extends ChildCommand {
    @Override
    public Integer call() {
        List<Generation> generations = skep().store().generations().list();
        if (generations.isEmpty()) {
            out().println("No state exists yet.");
        }
        generations.forEach(generation -> out().println(describe(generation)));
        return ExitCode.SUCCESS.number();
    }

    private static String describe(Generation generation) {
        String operation =
                generation.opened().map(JournalEntry.Opened::operation).orElse("initial");
        String time = generation.opened().map(opened -> "  " + opened.at()).orElse("");
        String outcome = generation
                .outcome()
                .map(result -> "  " + result)
                .orElse(generation.opened().isPresent() ? "  interrupted" : "");
        String contents = generation
                .state()
                .map(state -> "  " + state.resourceCount() + " resources")
                .orElse("  no readable snapshot");
        return generation.serial() + "  " + operation + time + outcome + contents;
    }
}
