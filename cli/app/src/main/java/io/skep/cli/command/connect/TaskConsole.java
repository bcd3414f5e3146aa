package io.skep.cli.command.connect;

import io.skep.cli.context.StandardOutput;
import io.skep.cli.report.Signals;
import io.skep.cli.terminal.RawMode;
import io.skep.cli.terminal.WindowSize;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.service.task.ContainerCommand;

/** Joins this process's terminal to a command in a container. */
final class TaskConsole {
    private static final System.Logger LOG = System.getLogger(TaskConsole.class.getName());

    private final ContainerCommand.ExecInstance exec;

    private TaskConsole(ContainerCommand.ExecInstance exec) {
        this.exec = exec;
    }

    /** Returns the command's exit code. Its output reaches the screen unchanged, control sequences included. */
    static int run(ContainerCommand command, EngineApi engine, StandardOutput screen)
            throws RemoteException, InterruptedException {
        WindowSize size = windowSize();
        TaskConsole console = new TaskConsole(command.inTerminal(engine, size.rows(), size.columns()));
        try (RawMode mode = RawMode.enter();
                Signals.Subscription _ = Signals.onContinue(mode::apply);
                Signals.Subscription _ = Signals.onResize(console::sendSize)) {
            Thread.startVirtualThread(console::sendSize);
            return console.exec.start((_, bytes) -> screen.writeBytes(bytes));
        }
    }

    /** Measures under the lock, so that the last of many resizes wins. */
    private synchronized void sendSize() {
        WindowSize size = windowSize();
        try {
            exec.resize(size.rows(), size.columns());
        } catch (RemoteException e) {
            // The command has ended or the connection is lost, and the thread that runs the command reports either.
            LOG.log(System.Logger.Level.DEBUG, "cannot resize the task's terminal", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static WindowSize windowSize() {
        return WindowSize.measure().orElse(WindowSize.DEFAULT);
    }
}
