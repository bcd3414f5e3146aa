package io.skep.cli.command;

import io.skep.cli.ExitCode;
import io.skep.cli.copy.CopyReport;
import io.skep.cli.copy.Copying;
import io.skep.cli.copy.LocalFiles;
import io.skep.cli.copy.Place;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.resource.Address;
import io.skep.plans.state.Recorded;
import io.skep.plans.state.State;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies files to hosts, from them, and from one to another, over connections like those of apply. */
@Command(
        name = "scp",
        description = {
            "Copy files to, from or between hosts.",
            "Files are read and written as the SSH user. Copies between hosts pass through this machine."
        },
        footer = {"  skep scp worker-1:/etc/hosts hosts", "  skep scp -r site worker-1:/srv"})
public final class ScpCommand implements Callable<Integer> {
    @Mixin
    private final WorkOptions options = new WorkOptions();

    @Option(names = "-r", description = "Copy directories recursively.")
    private boolean recursive;

    @Parameters(
            arity = "2..*",
            paramLabel = "FILE",
            description = "The sources, then the destination. Each is HOST:PATH or a local path.")
    private final List<String> typed = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((_, project) -> copied(work, project)));
    }

    private ExitCode copied(Work work, Project project) throws InterruptedException {
        List<Place> places = typed.stream().map(Place::of).toList();
        State state = work.store()
                .load()
                .orElseThrow(() -> new UserError("Nothing is recorded here: no host is known. To"
                        + " make or adopt those of the topology, type: "
                        + work.skep().typed() + " apply"));
        Function<Address, Entries> outputs = address -> state.recorded(address)
                .map(Recorded::outputs)
                .map(new LocalPaths(work.skep().directory())::resolve)
                .orElse(Entries.NONE);
        CopyReport report = new CopyReport(
                work.skep().around().out(),
                work.skep().around().terminal().apply(false),
                work.skep().around().pace()::now);
        try (HostTrees trees = new HostTrees(
                state, outputs, project.resolving(), new LocalFiles(Path.of("").toAbsolutePath()))) {
            new Copying(trees::of, recursive, report).copy(places.subList(0, places.size() - 1), places.getLast());
        }
        return ExitCode.SUCCESS;
    }
}
