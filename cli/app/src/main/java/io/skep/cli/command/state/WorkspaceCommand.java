package io.skep.cli.command.state;

import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.Workspaces;
import io.skep.cli.session.CommandGroup;
import io.skep.cli.session.LockOptions;
import io.skep.cli.session.VariableOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.warning.WarningLine;
import io.skep.plans.backends.remote.StateOwner;
import io.skep.plans.backends.remote.WorkspaceRegistry;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.workspace.Workspace;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements the workspace subcommands, which manage several clusters from one topology. */
@Command(
        name = "workspace",
        description = {"Manage several clusters from one topology.", "Each workspace has a state of its own."},
        footer = "  skep workspace new staging")
public final class WorkspaceCommand extends CommandGroup {
    @Command(name = "show", description = "Show the name of the current workspace.", footer = "  skep workspace show")
    int show() {
        print(current().name());
        return ExitCode.SUCCESS.number();
    }

    @Command(
            name = "list",
            description = "List the workspaces; a star marks the current one.",
            footer = "  skep workspace list")
    int list(@Mixin VariableOptions variables) {
        Workspace current = current();
        workspaces(current, variables)
                .names()
                .forEach(name -> print((name.equals(current.name()) ? "* " : "  ") + name));
        return ExitCode.SUCCESS.number();
    }

    @Command(
            name = "new",
            description = "Create a workspace and switch to it.",
            footer = "  skep workspace new staging")
    int create(
            @Parameters(paramLabel = "NAME", description = "The name of the workspace.") String name,
            @Mixin VariableOptions variables) {
        Workspace workspace = workspaceNamed(name);
        Workspaces workspaces = workspaces(workspace, variables);
        workspaces.owner(workspace).ifPresent(StateOwner::beforeRequest);
        if (workspaces.exists(workspace)) {
            throw new UserError("Workspace \"" + name + "\" already exists. To switch to it, run `"
                    + commandLine("select " + name) + "`.");
        }
        switchTo(workspace, workspaces);
        return ExitCode.SUCCESS.number();
    }

    @Command(name = "select", description = "Switch to another workspace.", footer = "  skep workspace select staging")
    int select(
            @Parameters(paramLabel = "NAME", description = "The name of the workspace.") String name,
            @Option(names = "--or-create", description = "Create the workspace if it does not exist.") boolean orCreate,
            @Option(
                            names = "--force",
                            description =
                                    "Take over the state under this workspace's key, even if it is recorded as another project's.")
                    boolean force,
            @Mixin VariableOptions variables) {
        Workspace workspace = workspaceNamed(name);
        Workspaces workspaces = force
                ? Workspaces.of(skep(), workspace, variables.inputs(skep().directory()))
                : workspace.isDefault() ? Workspaces.local(skep()) : workspaces(workspace, variables);
        workspaces.owner(workspace).ifPresent(force ? StateOwner::takeOver : StateOwner::beforeRequest);
        if (!orCreate && !workspaces.exists(workspace)) {
            throw Workspaces.missing(skep(), workspace, workspaces.names());
        }
        switchTo(workspace, workspaces);
        return ExitCode.SUCCESS.number();
    }

    @Command(
            name = "delete",
            description = "Delete an empty workspace and its state.",
            footer = "  skep workspace delete staging")
    int delete(
            @Parameters(paramLabel = "NAME", description = "The name of the workspace.") String name,
            @Option(
                            names = "--force",
                            description =
                                    "Delete the workspace even if it has resources. They keep running, unmanaged.")
                    boolean force,
            @Mixin LockOptions lock,
            @Mixin VariableOptions variables)
            throws InterruptedException {
        Workspace workspace = workspaceNamed(name);
        if (workspace.isDefault()) {
            throw new UserError("The workspace \"default\" cannot be deleted.");
        }
        List<VariableInput> inputs = variables.inputs(skep().directory());
        Workspaces workspaces = Workspaces.of(skep(), workspace, inputs);
        if (!workspaces.exists(workspace)) {
            throw new UserError("Workspace \"" + name + "\" does not exist.");
        }
        if (workspace.name().equals(current().name())) {
            throw new UserError("Workspace \"" + name + "\" is the current workspace and cannot be deleted. Run `"
                    + commandLine("select default") + "` first.");
        }
        if (workspaces.isForeign(workspace) && workspaces.isRegistered(workspace)) {
            workspaces.remove(workspace);
            print("Deleted workspace \"" + name + "\". The state under its key is another project's, and was kept.");
            return ExitCode.SUCCESS.number();
        }
        BackendStateStore store =
                BackendConfig.forWorkspace(workspace, skep(), inputs).store();
        Runnable check = force ? () -> {} : () -> requireEmpty(store, name);
        if (lock.isLockEnabled()) {
            store.delete("workspace delete", lock.timeout(), check);
        } else {
            check.run();
            store.deleteWithoutLock();
        }
        workspaces.remove(workspace);
        print("Deleted workspace \"" + name + "\".");
        return ExitCode.SUCCESS.number();
    }

    private void requireEmpty(BackendStateStore store, String name) {
        int resourceCount = store.load().map(state -> state.resourceCount()).orElse(0);
        if (resourceCount > 0) {
            throw new UserError("Workspace \"" + name + "\" still has " + resourceCount
                    + " resources in its state. Destroy them first with `"
                    + skep().invocationIn(name) + " destroy`, or use -force to leave them running unmanaged.");
        }
    }

    private Workspaces workspaces(Workspace workspace, VariableOptions variables) {
        return Workspaces.ofBackendOrLocal(skep(), workspace, variables.inputs(skep().directory()));
    }

    private void switchTo(Workspace workspace, Workspaces workspaces) {
        String override = skep().context().environment().getOrDefault(Workspace.VARIABLE, "");
        if (!override.isEmpty() && !override.equals(workspace.name())) {
            throw new UserError("The workspace is overridden by the environment variable " + Workspace.VARIABLE + "="
                    + override + ". Unset it to select another workspace.");
        }
        try {
            workspaces.create(workspace);
        } catch (UserError | StateLockedException denied) {
            // A pipeline's credentials may be limited to the state of its own workspace.
            err().println(WarningLine.of(WorkspaceRegistry.refusal(workspace.name(), denied)));
        }
        workspace.select();
        print("Switched to workspace \"" + workspace.name() + "\".");
    }

    private Workspace current() {
        return skep().workspace();
    }

    private Workspace workspaceNamed(String name) {
        return skep().workspaceNamed(name);
    }

    private String commandLine(String args) {
        return skep().invocationInDirectory() + " workspace " + args;
    }
}
