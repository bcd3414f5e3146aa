package io.skep.cli.command.connect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.copy.CopyProgress;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.copy.CopyLocation;
import io.skep.provision.copy.FileCopier;
import io.skep.provision.copy.LocalFileTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies files to, from and between hosts, connecting the same way as apply does. */
@Command(
        name = "scp",
        description = {
            "Copy files to, from or between hosts.",
            "Files are read and written as the SSH user. Copies between hosts pass through this machine."
        },
        footer = {"  skep scp worker-1:/etc/hosts hosts", "  skep scp -r site worker-1:/srv"})
@UsesFlags({})
public final class ScpCommand extends TopologyCommand {
    @Option(names = "-r", description = "Copy directories recursively.")
    private boolean recursive;

    @Parameters(
            arity = "2..*",
            paramLabel = "FILE",
            description = "The sources, then the destination. Each is HOST:PATH or a local path.")
    private final List<String> paths = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        skep().shortenProviderTimeout();
        return options.run(session -> session.withoutNeedingVariables((_, loaded) -> copy(session, loaded)));
    }

    private ExitCode copy(CommandSession session, LoadedTopology loaded) throws InterruptedException {
        List<CopyLocation> locations = paths.stream().map(CopyLocation::parse).toList();
        State state = session.store()
                .load()
                .orElseThrow(() -> new UserError("No state exists yet, so no hosts are known. Run `"
                        + session.skep().invocation() + " apply` to create or import the topology's hosts."));
        Function<Address, Entries> outputs = address -> state.resource(address)
                .map(ResourceState::outputs)
                .map(new LocalPaths(session.skep().directory())::resolve)
                .orElse(Entries.NONE);
        CopyProgress progress = new CopyProgress(
                out(),
                session.skep().context().terminal().apply(false),
                session.skep().context().clock()::now);
        try (CopyEndpoints endpoints = new CopyEndpoints(
                state, outputs, loaded.resolver(), new LocalFileTree(Path.of("").toAbsolutePath()))) {
            new FileCopier(endpoints::treeFor, recursive, progress)
                    .copy(locations.subList(0, locations.size() - 1), locations.getLast());
        }
        return ExitCode.SUCCESS;
    }
}
