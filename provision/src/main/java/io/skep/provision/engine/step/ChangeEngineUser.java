package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.daemon.RootlessService;
import io.skep.provision.engine.daemon.check.EngineContents;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.step.prepare.StorageChange;
import io.skep.provision.facts.HostFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Prepares a host to run its engine as the spec's rootless user, or as root. This step precedes the installation, so
 * that root's engine never starts on a rootless host. It stops an engine that runs as a different user, and later steps
 * start the new one. Each user's engine has its own images and containers, so the step fails if the running engine has
 * containers or volumes, or is in a swarm.
 */
public record ChangeEngineUser(Address address, Entries spec) implements StepOnHost {

    private static final String ROOT = "root";

    @Override
    public String title() {
        EngineSpec engine = EngineSpec.of(spec);
        String user = engine.rootlessUser().known().orElse(engine.isRootless() ? "an unprivileged user" : ROOT);
        return "Set up Docker Engine on " + address.label() + " to run as " + user;
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return EnginePart.SETTINGS.effects(address, context);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(context, address);
        EngineSpec desired = EngineSpec.of(context.resolve(spec));
        Optional<String> user = desired.rootlessUser().known();
        boolean userChanges = !user.equals(Rootless.readUser(host.connection()));
        EngineStatus status = host.readStatus();
        if (userChanges) {
            failIfBlocked(host, user, findObstacles(host, status, desired));
            checkNothingHidden(host, status, desired);
        }
        if (user.isPresent()) {
            installRootlessTools(host, status, desired);
        }
        if (userChanges && user.isPresent() && status.installed()) {
            checkLauncher(host, desired);
        }
        if (userChanges) {
            Rootless.disable(host);
            if (user.isPresent()) {
                EngineFiles.requireSuccess(host.connection().run(RootlessService.enableCommand(user.get())));
            }
        }
        return Entries.NONE;
    }

    /** Fails if the installed engine lacks a program of rootless mode. Ubuntu's package has no launcher. */
    static void checkLauncher(EngineHost host, EngineSpec desired) throws RemoteException, InterruptedException {
        List<String> missing = readLines(host, RootlessService.FIND_MISSING_PROGRAMS);
        if (missing.isEmpty()) {
            return;
        }
        boolean dockerHasThem = !desired.comesFrom(EngineSource.DOCKER)
                && EngineSources.find(host.facts(), desired, EngineSource.DOCKER)
                        .isPresent();
        throw new UserError(
                host.name() + ": Docker Engine cannot run as "
                        + desired.rootlessUser().known().orElse(ROOT) + ": " + String.join("; ", missing) + ".",
                NextStep.manual(
                        dockerHasThem
                                ? "Set source = \"docker\" in the engine block. Docker's packages have all of rootless mode."
                                : "Install what is missing on the host."));
    }

    private static List<String> findObstacles(EngineHost host, EngineStatus status, EngineSpec desired)
            throws RemoteException, InterruptedException {
        List<String> obstacles = new ArrayList<>();
        Optional<String> user = desired.rootlessUser().known();
        if (user.isPresent() && !host.facts().usesSystemd()) {
            obstacles.add("the host does not use systemd");
        } else if (user.isPresent()) {
            obstacles.addAll(readLines(host, RootlessService.prerequisitesCommand(user.get())));
        }
        status.daemon().ifPresent(running -> {
            if (!running.swarmState().equals("inactive")) {
                obstacles.add("it would lose its swarm membership");
            } else if (running.containers() > 0) {
                obstacles.add("it has containers that would no longer be available");
            }
        });
        Optional<String> dataRoot = desired.dataRoot().known();
        String owner = dataRoot.isEmpty()
                ? ""
                : host.connection().query(ownerCommand(dataRoot.get())).stdout().strip();
        if (!owner.isEmpty() && !owner.equals(user.orElse(ROOT))) {
            obstacles.add("its data_root " + dataRoot.orElse("") + " belongs to " + owner);
        }
        return obstacles;
    }

    private static List<String> readLines(EngineHost host, Command command)
            throws RemoteException, InterruptedException {
        return EngineFiles.requireSuccess(host.connection().query(command))
                .stdout()
                .lines()
                .toList();
    }

    private static void failIfBlocked(EngineHost host, Optional<String> user, List<String> obstacles) {
        if (!obstacles.isEmpty()) {
            throw new UserError(
                    host.name() + ": Docker Engine cannot run as " + user.orElse(ROOT) + ": "
                            + String.join("; ", obstacles)
                            + ". The engine was not changed",
                    NextStep.manual("Fix the cause."));
        }
    }

    /**
     * Fails if a change of user would hide containers or volumes, which belong to the current
     * user's engine. The swarm's tasks do not count. Does nothing if the user stays the same or the
     * engine does not respond.
     */
    public static void checkNothingHidden(EngineHost host, EngineStatus status, EngineSpec desired)
            throws RemoteException, InterruptedException {
        if (status.daemon().isEmpty()
                || desired.rootlessUser().require().equals(Rootless.readUser(host.connection()))) {
            return;
        }
        EngineContents contents = EngineContents.read(host.connection(), Optional.empty());
        List<String> obstacles = new ArrayList<>();
        if (!contents.containers().isEmpty()) {
            obstacles.add("it has containers that would no longer be available ("
                    + StorageChange.abbreviate(contents.containers()) + ")");
        }
        if (!contents.volumes().isEmpty()) {
            obstacles.add("it has volumes that would no longer be available ("
                    + StorageChange.abbreviate(contents.volumes()) + ")");
        }
        if (!obstacles.isEmpty()) {
            obstacles.add("save their data and remove them first");
        }
        failIfBlocked(host, desired.rootlessUser().require(), obstacles);
    }

    /** Returns a command that prints the owner of a directory, or nothing if it does not exist. */
    public static Command ownerCommand(String directory) {
        return Command.readOnly("stat", "-L", "-c", "%U", "--", directory);
    }

    /**
     * Installs the rootless tools from the engine's configured or detected source. If that source has no package for
     * them, the host must provide them.
     */
    private static void installRootlessTools(EngineHost host, EngineStatus status, EngineSpec desired)
            throws RemoteException, InterruptedException {
        HostFacts facts = host.facts();
        EngineSource source = status.installed() && desired.source().known().isEmpty()
                ? EngineSources.detectOrigin(host.connection(), facts, desired).orElse(EngineSource.NONE)
                : desired.sourceOrDefault();
        if (!(EngineSources.find(facts, desired, source).orElse(null)
                instanceof EngineInstaller.WithRootlessExtras installer)) {
            return;
        }
        CommandResult indexUpdate = host.runDetached("lists", installer.prepare(facts, /* forceUpdate= */ true));
        CommandResult result = host.runDetached("rootless", installer.installRootlessExtras());
        if (!result.isSuccess()) {
            throw new RemoteException(
                    host.name() + ": the packages for rootless mode could not be installed: "
                            + PackageScript.summarizeErrors(
                                    (indexUpdate.isSuccess() ? "" : indexUpdate.stdout()) + result.stdout()),
                    /* retryable= */ false);
        }
    }
}
