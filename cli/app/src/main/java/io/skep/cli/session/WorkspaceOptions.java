package io.skep.cli.session;

import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.Workspaces;
import io.skep.plans.core.workspace.Workspace;
import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that run a command in several workspaces instead of the current one. */
public final class WorkspaceOptions {

    @Option(names = "--all-workspaces", description = "Run in every workspace. Leaves out an empty default workspace.")
    private boolean all;

    @Option(
            names = "--workspace",
            paramLabel = "NAME",
            split = ",",
            description = "Run in this workspace; repeatable. Apply creates it if necessary.")
    private List<String> names = new ArrayList<>();

    /** What a command does in each workspace, which decides how the runs are arranged. */
    public enum Use {
        /** Creates resources, and with them a missing workspace. */
        CREATE,
        /** Needs a workspace that exists. */
        EXISTING
    }

    public boolean isSet() {
        return all || !names.isEmpty();
    }

    /**
     * Runs an action in each selected workspace, or in the current one if none is selected, and returns the exit code.
     *
     * @param concurrently whether the runs may overlap, which they can if none asks a question
     */
    public int run(SessionOptions options, Use use, boolean concurrently, CommandSession.SessionAction action)
            throws Exception {
        if (!isSet()) {
            return options.run(action);
        }
        if (all && !names.isEmpty()) {
            throw new UserError("Use either -all-workspaces or -workspace.");
        }
        if (options.output().json()) {
            throw new UserError("-json describes one workspace. Run the command for each, with SKEP_WORKSPACE=NAME.");
        }
        Workspaces workspaces = Workspaces.of(options.skep(), options.variableInputs());
        List<String> selected = all ? inUse(options, workspaces) : named(options.skep(), workspaces, use);
        return new WorkspaceRuns(options, action).run(selected, concurrently);
    }

    /** The default workspace always exists, but a class of twenty does not want a twenty-first cluster. */
    private static List<String> inUse(SessionOptions options, Workspaces workspaces) {
        List<String> selected = new ArrayList<>(workspaces.names());
        Workspace standard =
                Workspace.of(Workspace.DEFAULT, options.skep().workspace().skepDirectory());
        if (selected.size() > 1
                && BackendConfig.forWorkspace(standard, options.skep(), options.variableInputs())
                        .store()
                        .load()
                        .filter(state -> !state.resources().isEmpty())
                        .isEmpty()) {
            selected.remove(Workspace.DEFAULT);
        }
        return selected;
    }

    private List<String> named(SkepCommand skep, Workspaces workspaces, Use use) {
        List<Workspace> selected = new LinkedHashSet<>(names)
                .stream()
                        .map(name -> Workspace.of(name, skep.workspace().skepDirectory()))
                        .toList();
        for (Workspace workspace : selected) {
            if (!workspaces.exists(workspace)) {
                if (use == Use.EXISTING) {
                    throw new UserError(
                            "Workspace \"" + workspace.name() + "\" does not exist. To list the workspaces, run `"
                                    + skep.invocation() + " workspace list`.");
                }
                workspaces.register(workspace);
            }
        }
        return selected.stream().map(Workspace::name).toList();
    }
}
