package io.skep.cli.command.state;

import io.skep.cli.context.Workspaces;
import io.skep.cli.operation.StateUpdate;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.keys.PulledState;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.BackendStateStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine.Command;

/** Prints the whole state as one JSON document. */
@Command(
        name = "pull",
        description = {
            "Print the state as a JSON document.",
            "skep state push reads this format. Sensitive values appear only as salted hashes, and generated keys are encrypted. The secrets of providers' resources appear in full."
        },
        footer = "  skep state pull")
public final class StatePullCommand extends ChildCommand {
    @Override
    public Integer call() {
        BackendStateStore store = skep().store();
        State state = store.load().orElseThrow(StateUpdate::noStateError);
        store.warnings().forEach(warning -> err().println("Warning: " + warning));
        String snapshot = new String(store.codec().withoutEncryption().snapshot(state), StandardCharsets.UTF_8);
        skep().context()
                .dataOut()
                .print(new PulledState(snapshot, store.keys().flatMap(keys -> keys.export(state))).text());
        out().flush();
        Workspaces.warnOfOthers(skep(), List.of(), "state pull");
        return ExitCode.SUCCESS.number();
    }
}
