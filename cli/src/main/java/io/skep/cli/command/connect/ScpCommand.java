package io.skep.cli.command.connect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.copy.CopyLocation;
import io.skep.cli.copy.CopyProgress;
import io.skep.cli.copy.FileCopier;
import io.skep.cli.copy.LocalFileTree;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.resource.Address;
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
    private final SessionOptions options = new SessionOptions();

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

    private ExitCode copied(CommandSession work, LoadedTopology project) throws InterruptedException {
        List<CopyLocation> places = typed.stream().map(CopyLocation::of).toList();
        State state = work.store()
                .load()
                .orElseThrow(() -> new UserError("Nothing is recorded here: no host is known. To"
                        + " make or adopt those of the topology, type: "
                        + work.skep().typed() + " apply"));
        Function<Address, Entries> outputs = address -> state.recorded(address)
                .map(ResourceState::outputs)
                .map(new LocalPaths(work.skep().directory())::resolve)
                .orElse(Entries.NONE);
        CopyProgress report = new CopyProgress(
                work.skep().around().out(),
                work.skep().around().terminal().apply(false),
                work.skep().around().pace()::now);
        try (CopyEndpoints trees = new CopyEndpoints(
                state, outputs, project.resolving(), new LocalFileTree(Path.of("").toAbsolutePath()))) {
            new FileCopier(trees::of, recursive, report).copy(places.subList(0, places.size() - 1), places.getLast());
        }
        return ExitCode.SUCCESS;
    }
}
