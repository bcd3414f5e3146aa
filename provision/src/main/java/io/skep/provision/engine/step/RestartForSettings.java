package io.skep.provision.engine.step;

import static io.skep.plans.warning.ProgressWarnings.HOST_STEP_INCOMPLETE;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.EngineDowntime;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.step.prepare.PreviousEngine;
import io.skep.provision.warning.EngineWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Restarts an engine or reboots its host, if a changed host setting requires it. The setting's step
 * requests this by creating a marker file under {@link #MARKERS}. That directory is in memory, so
 * the request survives an interrupted apply, and a reboot clears it.
 *
 * @param address the resource that this step belongs to. That is the engine, or the setting itself
 *     if no step of the engine follows the setting.
 * @param engine the engine's spec; empty if this step belongs to a setting
 * @param newEngine whether the engine is not in the state yet. If so, the plan has not drained its
 *     node.
 */
public record RestartForSettings(Address address, Address host, Entries engine, boolean newEngine) implements Step {

    public static final String MARKERS = "/run/skep-settings/";
    public static final String REBOOT = "reboot";
    public static final String RESTART = "restart-engine";
    public static final Command CLEAR = Command.mutating("rm", "-rf", MARKERS + RESTART, MARKERS + "due");

    /** Does to a simulated host's files what {@link #CLEAR} or a reboot does. */
    public static void clearMarkers(SortedMap<String, String> files) {
        files.keySet().removeIf(path -> path.startsWith(MARKERS));
    }

    @Override
    public Address target() {
        return host;
    }

    @Override
    public String title() {
        return (address.is(Kinds.ENGINE) ? "Restart Docker Engine or reboot " : "Reboot ") + host.label()
                + " if its settings need it";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        if (address.is(Kinds.ENGINE)) {
            return EnginePart.HOST_SETTINGS.effects(address, context);
        }
        // The removal of a setting changes the host only if the host still has the setting.
        boolean certain = !newEngine && context.change(address).builds();
        if (!newEngine || EnginePart.isRunning(host.engine(), context)) {
            return List.of(new Effect.RestartsMachine(host, certain));
        }
        List<Effect> effects = new ArrayList<>(List.of(new Effect.StartsMachine(host), new Effect.StartsEngine(host)));
        if (EnginePart.isMachineRunning(host, context)) {
            effects.add(new Effect.RestartsIdleMachine(host, certain));
        }
        return effects;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineHost machine = EngineHost.of(context, host.engine());
        ReadOnlyConnection reader = machine.prefetchStatus(MARKERS + REBOOT, MARKERS + RESTART);
        EngineStatus status = EngineStatus.read(reader);
        Request request = request(machine, reader, status);
        return EngineDowntime.around(
                machine,
                reader,
                status,
                downtime -> request == Request.NONE
                        ? Entries.NONE
                        : restart(machine, status, request == Request.REBOOT, downtime));
    }

    /** What the host's changed settings have asked for. */
    enum Request {
        NONE,
        RESTART,
        REBOOT
    }

    /** Returns the request that this apply carries out. */
    Request request(EngineHost machine, ReadOnlyConnection reader, EngineStatus status)
            throws RemoteException, InterruptedException {
        ApplyContext context = machine.context();
        boolean reboots = reader.download(MARKERS + REBOOT).isPresent();
        if (!reboots && reader.download(MARKERS + RESTART).isEmpty()) {
            return Request.NONE;
        } else if (newEngine && PreviousEngine.isInSwarm(status)) {
            context.warn(EngineWarnings.RESTART_POSTPONED.about(
                    address,
                    machine.name() + " is already in a swarm, so the next apply will restart it in rolling order."));
            return Request.NONE;
        } else if (reboots && showsOnlyEngineRestart(context)) {
            context.warnNow(
                    HOST_STEP_INCOMPLETE,
                    "an earlier setting still waits for a reboot of " + machine.name()
                            + ", which this plan did not show. Run `skep restart " + host.label() + "`");
            return Request.RESTART;
        }
        return reboots ? Request.REBOOT : Request.RESTART;
    }

    private boolean showsOnlyEngineRestart(ApplyContext context) {
        List<Effect> declared = context.declaredEffects();
        return declared.contains(new Effect.RestartsEngine(host))
                && declared.stream().noneMatch(Effect.Reboot.class::isInstance);
    }

    private Entries restart(EngineHost machine, EngineStatus status, boolean reboots, EngineDowntime downtime)
            throws RemoteException, InterruptedException {
        ApplyContext context = machine.context();
        Connection connection = machine.connection();
        if (reboots) {
            downtime.begin();
            context.note("rebooting " + machine.name());
            connection.expectReboot();
            EngineFiles.requireSuccess(connection.run(SystemPatches.REBOOT));
            if (address.is(Kinds.ENGINE)) {
                CheckContainerStart.verify(machine, "the host was rebooted");
            } else {
                CheckContainerStart.awaitBoot(machine, "it was rebooted", status.hasContainers());
            }
            return Entries.NONE;
        }
        context.progress("restarting the engine");
        Optional<String> problem = status.installed()
                ? downtime.restartAndVerify(EngineSpec.of(context.resolve(engine)))
                : Optional.empty();
        if (problem.isPresent()) {
            throw failure(machine, problem.get());
        }
        EngineFiles.requireSuccess(connection.run(CLEAR));
        return Entries.NONE;
    }

    UserError failure(EngineHost machine, String problem) {
        return new UserError(
                machine.name() + ": Docker Engine does not work with the host's new settings: " + problem,
                NextStep.manual("Correct or remove "
                        + String.join(" or ", EngineSpec.of(engine).restartsFor()) + "."));
    }
}
