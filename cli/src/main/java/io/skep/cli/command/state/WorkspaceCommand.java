package io.skep.cli.command.state;

import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.LockOptions;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.VariableOptions;
import io.skep.cli.context.Workspace;
import io.skep.cli.context.Workspaces;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.failure.UserError;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The family of commands about workspaces: several clusters from one topology. */
@Command(
        name = "workspace",
        description = {"Manage several clusters from one topology.", "Each workspace has a state of its own."},
        footer = "  skep workspace new staging")
public final class WorkspaceCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return ExitCode.FAILED.number();
    }

    @Command(name = "show", description = "Show the name of the current workspace.", footer = "  skep workspace show")
    int show() {
        say(current().name());
        return ExitCode.SUCCESS.number();
    }

    @Command(
            name = "list",
            description = "List the workspaces; a star marks the current one.",
            footer = "  skep workspace list")
    int list(@Mixin VariableOptions variables) {
        Workspace current = current();
        workspaces(variables).names().forEach(name -> say((name.equals(current.name()) ? "* " : "  ") + name));
        return ExitCode.SUCCESS.number();
    }

    @Command(
            name = "new",
            description = "Create a workspace and switch to it.",
            footer = "  skep workspace new staging")
    int make(
            @Parameters(paramLabel = "NAME", description = "The name of the workspace.") String name,
            @Mixin VariableOptions variables) {
        Workspace made = named(name);
        Workspaces workspaces = workspaces(variables);
        if (workspaces.exists(made)) {
            throw new UserError("There is a workspace \"" + name + "\" already. To use it: " + typed("select " + name));
        }
        use(made, workspaces);
        return ExitCode.SUCCESS.number();
    }

    @Command(name = "select", description = "Switch to another workspace.", footer = "  skep workspace select staging")
    int select(
            @Parameters(paramLabel = "NAME", description = "The name of the workspace.") String name,
            @Option(names = "--or-create", description = "Create the workspace if it does not exist.") boolean orCreate,
            @Mixin VariableOptions variables) {
        Workspace wanted = named(name);
        Workspaces workspaces = wanted.isDefault() ? Workspaces.local(SkepCommand.of(spec)) : workspaces(variables);
        if (!orCreate && !workspaces.exists(wanted)) {
            throw new UserError("There is no workspace \"" + name + "\". To make it: " + typed("new " + name));
        }
        use(wanted, workspaces);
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
                            description = "Delete it even if it has resources. They keep running, unmanaged.")
                    boolean force,
            @Mixin LockOptions lock,
            @Mixin VariableOptions variables)
            throws InterruptedException {
        SkepCommand skep = SkepCommand.of(spec);
        Workspace gone = named(name);
        if (gone.isDefault()) {
            throw new UserError("The workspace \"default\" cannot be deleted.");
        }
        List<VariableInput> given = variables.given(skep.directory());
        Workspaces workspaces = Workspaces.of(skep, given);
        if (!workspaces.exists(gone)) {
            throw new UserError("There is no workspace \"" + name + "\".");
        }
        if (gone.name().equals(current().name())) {
            throw new UserError("The workspace \"" + name + "\" is in use. First: " + typed("select default"));
        }
        BackendStateStore store = BackendConfig.in(gone, skep, given).store();
        Runnable check = force ? () -> {} : () -> requireEmpty(store, name);
        if (lock.takesLock()) {
            store.delete("workspace delete", lock.patience(), check);
        } else {
            check.run();
            store.deleteWithoutLock();
        }
        workspaces.remove(gone);
        say("Deleted the workspace \"" + name + "\".");
        return ExitCode.SUCCESS.number();
    }

    private void requireEmpty(BackendStateStore store, String name) {
        int recorded = store.load().map(state -> state.resources().size()).orElse(0);
        if (recorded > 0) {
            throw new UserError("The workspace \"" + name + "\" still records " + recorded
                    + " resources. Destroy them first (SKEP_WORKSPACE=" + name + " "
                    + SkepCommand.of(spec).typed()
                    + " destroy), or leave them behind with -force.");
        }
    }

    private Workspaces workspaces(VariableOptions variables) {
        SkepCommand skep = SkepCommand.of(spec);
        return Workspaces.orLocal(skep, variables.given(skep.directory()));
    }

    private void use(Workspace wanted, Workspaces workspaces) {
        String fixed = SkepCommand.of(spec).around().environment().getOrDefault(Workspace.VARIABLE, "");
        if (!fixed.isEmpty()) {
            throw new UserError(Workspace.VARIABLE + "=" + fixed
                    + " in the environment decides on the workspace. Unset it to select another.");
        }
        workspaces.register(wanted);
        wanted.select();
        say("Now in the workspace \"" + wanted.name() + "\".");
    }

    private Workspace current() {
        return SkepCommand.of(spec).workspace();
    }

    private Workspace named(String name) {
        return Workspace.of(name, current().own());
    }

    private String typed(String rest) {
        return SkepCommand.of(spec).typed() + " workspace " + rest;
    }

    private void say(String line) {
        SkepCommand.of(spec).around().out().println(line);
        SkepCommand.of(spec).around().out().flush();
    }
}
