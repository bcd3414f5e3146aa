package io.skep.cli.command;

import io.skep.cli.ExitCode;
import io.skep.cli.Skep;
import io.skep.plans.state.State;
import io.skep.plans.state.keys.PulledState;
import io.skep.plans.state.store.KeptStore;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the whole state as one JSON document. */
@Command(
        name = "pull",
        description = {
            "Print the state as a JSON document.",
            "skep state push reads this format. Sensitive values appear only as salted digests, and generated keys only encrypted."
        },
        footer = "  skep state pull")
public final class StatePullCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Override
    public Integer call() {
        Skep skep = Skep.of(spec);
        KeptStore store = skep.store();
        State state = store.load().orElseThrow(StateChange::nothingYet);
        store.remarks().forEach(remark -> skep.around().err().println("Warning: " + remark));
        String snapshot = new String(store.texts().inClear().snapshot(state), StandardCharsets.UTF_8);
        skep.around().data().print(new PulledState(snapshot, store.keys().flatMap(keys -> keys.export(state))).text());
        skep.around().out().flush();
        return ExitCode.SUCCESS.number();
    }
}
