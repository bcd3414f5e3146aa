package io.skep.cli.session;

import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.Workspaces;
import io.skep.plans.core.workspace.Workspace;
import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** Lets a command run in several workspaces: in all, or in those that {@code -workspace} names. */
public final class WorkspaceOptions {
    static final String ALL = "--all-workspaces";

    @Option(names = ALL, description = "Run in every workspace. Leaves out an empty default workspace.")
    private boolean all;

    /** What a command does in each workspace, which decides how the runs are arranged. */
    public enum Use {
        /** Creates resources, and with them the first workspaces of a topology. */
        CREATE,
        /** Needs a workspace that exists. */
        EXISTING
    }

    public boolean selectsSeveral(SkepCommand skep) {
        return all || skep.namedWorkspaces().size() > 1;
    }

    /**
     * Runs an action in each selected workspace, or in the current one if none is selected, and returns the exit code.
     *
     * @param concurrently whether the runs may overlap, which they can if none asks a question
     */
    public int run(SessionOptions options, Use use, boolean concurrently, CommandSession.SessionAction action)
            throws Exception {
        SkepCommand skep = options.skep();
        if (!selectsSeveral(skep)) {
            return options.run(action);
        }
        if (all && !skep.namedWorkspaces().isEmpty()) {
            throw new UserError("Use either -all-workspaces or -workspace.");
        }
        if (options.output().json()) {
            throw new UserError("-json describes one workspace. Run the command for each, with -workspace=NAME.");
        }
        return new WorkspaceRuns(options, action).run(all ? inUse(options) : named(options, use), concurrently);
    }

    /** The default workspace always exists, but a class of twenty does not want a twenty-first cluster. */
    private static List<String> inUse(SessionOptions options) {
        List<String> selected = new ArrayList<>(
                Workspaces.of(options.skep(), options.variableInputs()).names());
        Workspace standard = options.skep().workspaceNamed(Workspace.DEFAULT);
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

    /** A list of new names sets up a class. Once a topology has workspaces, a new name may be a mistyped one. */
    private static List<String> named(SessionOptions options, Use use) {
        SkepCommand skep = options.skep();
        List<Workspace> selected =
                skep.namedWorkspaces().stream().map(skep::workspaceNamed).toList();
        Workspaces workspaces = Workspaces.of(skep, selected.getFirst(), options.variableInputs());
        if (use == Use.CREATE && workspaces.names().equals(Set.of(Workspace.DEFAULT))) {
            selected.forEach(workspaces::create);
        }
        selected.forEach(workspace -> Workspaces.requireExisting(skep, workspace, options.variableInputs()));
        return skep.namedWorkspaces();
    }
}
