package io.skep.cli.command.workflow;

import io.skep.cli.operation.ApplyWorkflow;
import io.skep.cli.session.SessionOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Destroys everything in the state by applying a plan whose desired state is empty. */
@Command(
        name = "destroy",
        description = {"Destroy everything in the state.", "Shows a plan and asks for approval."},
        footer = "  skep destroy")
public final class DestroyCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean autoApprove;

    @Override
    public Integer call() throws Exception {
        return options.run(session -> session.withTopology((topology, loaded) ->
                new ApplyWorkflow(session, options.output(), autoApprove).planAndApply(topology, loaded, true)));
    }
}
