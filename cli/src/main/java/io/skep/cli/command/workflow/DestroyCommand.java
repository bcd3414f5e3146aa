package io.skep.cli.command.workflow;

import io.skep.cli.operation.ApplyWorkflow;
import io.skep.cli.session.SessionOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Takes down everything that skep made in this folder: a plan whose wanted set is empty. */
@Command(
        name = "destroy",
        description = {"Destroy everything in the state.", "Shows a plan and asks for approval."},
        footer = "  skep destroy")
public final class DestroyCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean approved;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((topology, project) ->
                new ApplyWorkflow(work, options.shown(), approved).planAndApply(topology, project, true)));
    }
}
