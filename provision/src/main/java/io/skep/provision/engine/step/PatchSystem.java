package io.skep.provision.engine.step;

import static io.skep.plans.warning.ProgressWarnings.HOST_STEP_INCOMPLETE;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.EngineDowntime;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.StartHooks;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.runtime.RuntimeUpgrade;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.warning.EngineWarnings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Upgrades all packages of a host but the engine's. It then reboots the host if required, or restarts the engine for a new
 * containerd. The patch level is written to the host last, so an interrupted upgrade is repeated and a completed one is not.
 *
 * @param newEngine whether the engine is not in the state yet. The plan then neither drains the node nor upgrades
 *     managers one at a time, so a host that is already in a swarm is skipped until the next apply.
 */
public record PatchSystem(
        Address address,
        Entries spec,
        @JsonProperty("first") boolean newEngine) implements StepOnHost {

    @Override
    public String title() {
        String reboot = switch (RebootNeed.ofPatches(EngineSpec.of(spec))) {
            case NONE -> "";
            case POSSIBLE -> ", and reboot it if they need that";
            case CERTAIN -> ", and reboot it";
        };
        return "Upgrade the system packages on " + address.label() + reboot;
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return EnginePart.SYSTEM.effects(address, context);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(context, address);
        EngineSpec desired = EngineSpec.of(context.resolve(spec));

        ReadOnlyConnection reader = host.prefetchStatus(SystemPatches.LEVEL_FILE);
        EngineStatus status = EngineStatus.read(reader);
        boolean due = isDue(host, reader, status, desired);
        return EngineDowntime.around(
                host, reader, status, downtime -> due ? patch(host, desired, downtime) : Entries.NONE);
    }

    /** Returns whether the host lacks the patch level, and may get it in this apply. */
    boolean isDue(EngineHost host, ReadOnlyConnection reader, EngineStatus status, EngineSpec desired)
            throws RemoteException, InterruptedException {
        if (SystemPatches.readLevel(reader).equals(level(desired))) {
            return false;
        }
        // An engine that does not respond may be in a swarm too.
        boolean mayBeInSwarm = status.daemon()
                .filter(engine -> engine.swarmState().equals("inactive"))
                .isEmpty();
        if (newEngine && mayBeInSwarm) {
            host.context()
                    .warn(
                            EngineWarnings.RESTART_POSTPONED.about(
                                    address,
                                    host.name()
                                            + " is already in a swarm, so the next apply will upgrade its packages in rolling order."));
            return false;
        }
        return true;
    }

    private static Entries patch(EngineHost host, EngineSpec desired, EngineDowntime downtime)
            throws RemoteException, InterruptedException {
        if (upgradePackages(host, desired, downtime)) {
            host.context().note("rebooting " + host.name());
            downtime.begin();
            host.connection().expectReboot();
            EngineFiles.requireSuccess(host.connection().run(SystemPatches.REBOOT));
        } else if (downtime.isPostponed()) {
            restartEngine(host, downtime);
        }
        CheckContainerStart.verify(host, "the system packages were upgraded");
        recordLevel(host, desired);
        return host.outputs(desired);
    }

    private static void restartEngine(EngineHost host, EngineDowntime downtime)
            throws RemoteException, InterruptedException {
        host.context().progress("restarting the engine");
        Optional<String> problem = downtime.restart(EngineSpec.NONE, /* reopenSockets= */ false);
        if (problem.isPresent()) {
            throw new UserError(
                    host.name() + ": Docker Engine does not work after the system packages were upgraded: "
                            + problem.get(),
                    NextStep.manual("Fix " + host.name() + "."));
        }
        downtime.forgetPostponed();
    }

    /** Upgrades the packages, and returns whether the host is to be rebooted. */
    static boolean upgradePackages(EngineHost host, EngineSpec desired, EngineDowntime downtime)
            throws RemoteException, InterruptedException {
        StartHooks.keep(host);
        downtime.begin();
        upgrade(host);
        RuntimeUpgrade.patch(host, downtime);
        if (downtime.isPostponed()) {
            // Otherwise the old containerd would count as a reason to reboot.
            downtime.restartContainerd();
        }
        if (desired.reboot().get() == EngineSpec.Reboot.ALWAYS) {
            return true;
        }
        CommandResult need = host.connection().query(SystemPatches.REBOOT_REQUIRED);
        List<String> outdated = need.stdout().lines().toList();
        if (!outdated.isEmpty()) {
            host.context().note("these services run replaced code: " + String.join(", ", outdated));
        }
        if (need.isSuccess() && desired.reboot().get() == EngineSpec.Reboot.NEVER) {
            host.context()
                    .warnNow(
                            HOST_STEP_INCOMPLETE, host.name() + " keeps running the old software until it is rebooted");
            return false;
        }
        return need.isSuccess();
    }

    static void recordLevel(EngineHost host, EngineSpec desired) throws RemoteException, InterruptedException {
        host.connection().upload(level(desired).getBytes(StandardCharsets.UTF_8), SystemPatches.LEVEL_FILE, "0644");
    }

    private static String level(EngineSpec desired) {
        return desired.patchLevel().require().orElse("");
    }

    private static void upgrade(EngineHost host) throws RemoteException, InterruptedException {
        HostFacts facts = host.facts();
        Command upgrade = SystemPatches.upgradeCommand(facts)
                .orElseThrow(() -> new UserError(host.name() + ": the packages of " + facts.displayName()
                        + " cannot be upgraded separately from the engine. Remove patch_level from the engine block"));
        CommandResult result = host.runDetached("patch", upgrade);
        HostFacts.invalidate(host.connection());
        if (!result.isSuccess()) {
            throw new RemoteException(
                    host.name() + ": failed to upgrade the system packages: "
                            + PackageScript.summarizeErrors(result.stdout()),
                    /* retryable= */ false);
        }
    }
}
