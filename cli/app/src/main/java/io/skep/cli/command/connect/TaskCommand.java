package io.skep.cli.command.connect;

import io.skep.cli.access.SelectedTask;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.StandardOutput;
import io.skep.cli.terminal.EscapingWriter;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.LineAssembler;
import io.skep.swarm.engineapi.MultiplexedStream.Channel;
import io.skep.swarm.engineapi.MultiplexedStream.FrameListener;
import io.skep.swarm.service.task.ContainerCommand;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/** Runs the user's command in a task's container, joined to skep's own input and output. */
record TaskCommand(CommandContext context, boolean json, boolean stdin, boolean tty, List<String> env) {

    TaskCommand {
        if (tty && json) {
            throw new UserError("-tty cannot be combined with -json. To pass input without a terminal, use -stdin.");
        }
    }

    /** Returns the command's exit code. */
    int run(SelectedTask target, List<String> command) throws RemoteException, InterruptedException {
        EngineApi engine = target.engine();
        Optional<InputStream> input = Optional.of(context.in()).filter(_ -> stdin || tty);
        ContainerCommand inContainer = new ContainerCommand(target.task().containerId(), command, env, input);
        Optional<StandardOutput> screen = tty ? screen() : Optional.empty();
        ExecReporter reporter = ExecReporter.of(context, json);
        reporter.reportTaskLocation(target.location());
        LineAssembler lines = new LineAssembler(
                (channel, line) -> reporter.printTaskLine(target.host().label(), channel != Channel.OUT, line));
        int exitCode;
        try {
            exitCode = screen.isPresent()
                    ? TaskConsole.run(inContainer, engine, screen.get())
                    : inContainer.run(engine, withExactOutput(lines));
        } finally {
            lines.finish();
        }
        reporter.reportTaskResult(target.location(), exitCode);
        return exitCode;
    }

    /** Returns where a terminal's output goes. Piped input gets no terminal, which would echo and alter it. */
    private Optional<StandardOutput> screen() {
        if (context.terminal().apply(/* noColor */ true).interactiveInput()
                && EscapingWriter.unescaped(context.dataOut()) instanceof StandardOutput screen) {
            return Optional.of(screen);
        }
        context.err().println("Standard input is not a terminal, so the command runs without one.");
        return Optional.empty();
    }

    /** A file or a pipe gets the command's standard output byte for byte, because it may be a dump or an archive. */
    private FrameListener withExactOutput(LineAssembler lines) {
        if (json || !(context.dataOut() instanceof StandardOutput out)) {
            return lines;
        }
        return (channel, bytes) -> {
            if (channel == Channel.OUT) {
                out.writeBytes(bytes);
            } else {
                lines.onFrame(channel, bytes);
            }
        };
    }
}
