package io.skep.cli.command.inspect;

import io.skep.cli.operation.SwarmQuery;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.TasksJson;
import io.skep.cli.view.TasksView;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.task.TaskFilter;
import io.skep.swarm.task.TaskInfo;
import io.skep.swarm.task.TaskListing;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The tasks of all services, or of some, or on some hosts. Takes no lock and changes nothing. */
@Command(
        name = "ps",
        description = {
            "List the swarm's tasks with their hosts and states.",
            "By default, lists the tasks that should be running, and why some are not."
        },
        footer = {"  skep ps", "  skep ps web -all"})
public final class PsCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "SERVICE|HOST",
            description = "List only the tasks of these services or on these hosts.")
    private final List<String> words = new ArrayList<>();

    @Option(names = "--all", description = "Include finished tasks from the swarm's task history.")
    private boolean all;

    @Option(
            names = "--state",
            paramLabel = "STATE",
            split = ",",
            description = "List only tasks in this state, such as running, failed or pending. Repeatable.")
    private final List<String> states = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        return SwarmQuery.doing(options, this::tell);
    }

    private ExitCode tell(CommandSession work, HostAccess reach) throws RemoteException, InterruptedException {
        TaskListing survey = TaskListing.of(reach.window())
                .orElseThrow(() -> new UserError("There is no swarm, and so there are no tasks."));
        TaskFilter choice = TaskFilter.of(survey, reach.window(), words);
        List<TaskInfo> shown = states.isEmpty()
                ? choice.among(all ? survey.tasks() : survey.present())
                : choice.among(survey.tasks()).stream()
                        .filter(task -> states.contains(task.state()))
                        .toList();
        work.skep()
                .around()
                .out()
                .println(
                        options.shown().json()
                                ? JsonWriter.text(TasksJson.of(shown))
                                : new TasksView(work.skep().around().pace().now()).text(shown));
        return ExitCode.SUCCESS;
    }
}
