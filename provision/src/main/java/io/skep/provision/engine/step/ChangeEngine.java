package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.EngineDowntime;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineSnapshot;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Changes several parts of an engine with one restart or reboot. It takes the place of those parts' own steps, each of
 * which would restart the engine and its containers.
 *
 * @param parts the parts that change, of which {@link #separateSteps} are the steps
 * @param settings the spec of {@link ConfigureEngine}, which also says which of the host's settings it takes over
 * @param drained whether the settings' step is a {@link ConfigureDrainedEngine}
 * @param nodeAddress as in {@link InstallEngine}
 * @param newEngine whether the engine is not in the state yet
 */
public record ChangeEngine(
        Address address,
        Entries spec,
        List<EnginePart> parts,
        Entries settings,
        Entries removedSettings,
        boolean renewCertificate,
        boolean drained,
        String nodeAddress,
        String previousVersion,
        boolean newEngine)
        implements StepOnHost {

    /** Returns an engine's steps, with one step in the place of those that can share a restart if several may restart it. */
    public static List<Step> combine(List<Step> steps, Entries spec, PlanContext context) {
        List<Step> sharing =
                steps.stream().filter(step -> partOf(step).isPresent()).toList();
        long restarts = sharing.stream()
                .filter(step -> step.effects(context).stream().anyMatch(Effect.EngineDown.class::isInstance))
                .count();
        if (restarts < 2) {
            return steps;
        }
        List<Step> combined = new ArrayList<>(steps);
        combined.set(steps.indexOf(sharing.getFirst()), of(sharing, spec, context));
        combined.removeAll(sharing);
        return combined;
    }

    private static ChangeEngine of(List<Step> steps, Entries spec, PlanContext context) {
        Address engine = steps.getFirst().address();
        InstallEngine install = find(steps, InstallEngine.class).orElse(new InstallEngine(engine, spec));
        Optional<ConfigureDrainedEngine> drained = find(steps, ConfigureDrainedEngine.class);
        ConfigureEngine configure = drained.map(ConfigureDrainedEngine::configureStep)
                .or(() -> find(steps, ConfigureEngine.class))
                .orElse(new ConfigureEngine(engine, Entries.NONE, Entries.NONE));
        return new ChangeEngine(
                engine,
                spec,
                steps.stream().flatMap(step -> partOf(step).stream()).toList(),
                configure.spec(),
                configure.removedSettings(),
                configure.renewCertificate(),
                drained.isPresent(),
                install.nodeAddress(),
                install.previousVersion(),
                /* newEngine= */ !(context.change(engine) instanceof Change.Update));
    }

    private static <S extends Step> Optional<S> find(List<Step> steps, Class<S> type) {
        return steps.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Returns the part that a step changes, if the step can share a restart. */
    private static Optional<EnginePart> partOf(Step step) {
        return switch (step) {
            case InstallEngine _ -> Optional.of(EnginePart.BINARIES);
            case ConfigureEngine _, ConfigureDrainedEngine _ -> Optional.of(EnginePart.SETTINGS);
            case PatchSystem _ -> Optional.of(EnginePart.SYSTEM);
            case RestartForSettings _ -> Optional.of(EnginePart.HOST_SETTINGS);
            default -> Optional.empty();
        };
    }

    /** Returns the steps that would make these changes one after the other. */
    public List<Step> separateSteps() {
        Optional<Step> configuration = configuration().map(step -> drained ? drainedConfiguration() : step);
        return Stream.of(installation(), configuration, patches(), hostSettings())
                .<Step>flatMap(Optional::stream)
                .toList();
    }

    Optional<InstallEngine> installation() {
        return ifChanged(EnginePart.BINARIES, new InstallEngine(address, spec, nodeAddress, previousVersion));
    }

    Optional<ConfigureEngine> configuration() {
        return ifChanged(
                EnginePart.SETTINGS, new ConfigureEngine(address, settings, removedSettings, renewCertificate));
    }

    private ConfigureDrainedEngine drainedConfiguration() {
        return new ConfigureDrainedEngine(address, settings, removedSettings, renewCertificate);
    }

    Optional<PatchSystem> patches() {
        return ifChanged(EnginePart.SYSTEM, new PatchSystem(address, spec, newEngine));
    }

    Optional<RestartForSettings> hostSettings() {
        return ifChanged(EnginePart.HOST_SETTINGS, new RestartForSettings(address, address.host(), spec, newEngine));
    }

    private <S extends Step> Optional<S> ifChanged(EnginePart part, S step) {
        return parts.contains(part) ? Optional.of(step) : Optional.empty();
    }

    @Override
    public String title() {
        List<String> changes = new ArrayList<>();
        installation()
                .ifPresent(_ -> changes.add(EngineSpec.of(spec)
                        .version()
                        .known()
                        .map("version "::concat)
                        .orElse("packages")));
        configuration().ifPresent(_ -> changes.add("settings"));
        patches().ifPresent(_ -> changes.add("system packages"));
        hostSettings().ifPresent(_ -> changes.add("host settings"));
        boolean mayReboot = hostSettings().isPresent()
                || (patches().isPresent() && RebootNeed.ofPatches(EngineSpec.of(spec)) != RebootNeed.NONE);
        return "Change Docker Engine on " + address.label() + " with one restart" + (mayReboot ? " or reboot" : "")
                + " (" + String.join(", ", changes) + ")";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        List<Effect> effects = new ArrayList<>();
        installation().ifPresent(install -> effects.addAll(install.effects(context)));
        parts.stream()
                .filter(part -> part != EnginePart.BINARIES)
                .forEach(part -> effects.addAll(part.effects(address, context)));
        if (effects.contains(new Effect.RestartsMachine(address.host(), /* certain= */ true))) {
            effects.remove(new Effect.RestartsMachine(address.host(), /* certain= */ false));
            effects.removeIf(Effect.RestartsEngine.class::isInstance);
        }
        return effects.stream().distinct().toList();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(context, address);
        EngineSnapshot snapshot = host.snapshot();
        EngineStatus status = snapshot.status();
        if (!status.isOperational()) {
            return runSeparately(context);
        }
        return EngineDowntime.around(
                host,
                snapshot.reader(),
                status,
                downtime -> new SharedRestart(this, host, snapshot, status, downtime).run());
    }

    /** An engine that is down or not installed has no container to spare, and the separate steps know how to bring it up. */
    private Entries runSeparately(ApplyContext context) throws RemoteException, InterruptedException {
        Entries outputs = Entries.NONE;
        if (installation().isPresent()) {
            outputs = installation().get().run(context);
        }
        if (configuration().isPresent()) {
            outputs = outputs.overlaidWith(
                    drained
                            ? drainedConfiguration().run(context)
                            : configuration().get().run(context));
        }
        if (patches().isPresent()) {
            outputs = outputs.overlaidWith(patches().get().run(context));
        }
        if (hostSettings().isPresent()) {
            outputs = outputs.overlaidWith(hostSettings().get().run(context));
        }
        return outputs;
    }
}
