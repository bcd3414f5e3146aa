package io.skep.provision.engine.step;

import static io.skep.plans.warning.ProgressWarnings.HOST_STEP_INCOMPLETE;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;

/**
 * Uninstalls an engine and its package repository from a host that is not destroyed. Images, containers and volumes are
 * left on disk.
 */
public record UninstallEngine(Address address, Entries spec) implements StepOnHost {
    @Override
    public String title() {
        return "Uninstall Docker Engine on " + address.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        EngineSpec engine = EngineSpec.of(spec);
        // skep cannot uninstall an engine from these sources, so the engine keeps running.
        boolean stays = engine.comesFrom(EngineSource.NONE) || engine.comesFrom(EngineSource.SCRIPT);
        return stays || !engine.running() ? List.of() : List.of(new Effect.StopsEngine(address.host()));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(context, address);
        EngineSpec engine = EngineSpec.of(spec);
        EngineStatus status = host.readStatus();
        if (!(EngineSources.find(host.facts(), engine).orElse(null) instanceof EngineInstaller.Removable installer)
                || hasEngineFromAnotherSource(host, status, installer)) {
            context.warnNow(
                    HOST_STEP_INCOMPLETE,
                    "the engine on " + host.name()
                            + " was not uninstalled, because it did not come from the packages or archive that its block names");
            return Entries.NONE;
        }
        host.connection().run(host.service().stop());
        String remains = describeRemains(host, status, Rootless.readUser(host.connection()));
        Rootless.disable(host);
        CommandResult result = host.runDetached("uninstall", installer.uninstall());
        HostFacts.invalidate(host.connection());
        if (!result.isSuccess()) {
            throw new RemoteException(
                    host.name() + ": Docker Engine could not be uninstalled: "
                            + PackageScript.summarizeErrors(result.stdout()),
                    /* retryable= */ false);
        }
        context.note(remains);
        return Entries.NONE;
    }

    /** Says where the engine's data is. The host tells that, because its owner may have chosen the place. */
    private static String describeRemains(EngineHost host, EngineStatus status, Optional<String> rootlessUser)
            throws RemoteException, InterruptedException {
        if (status.daemon().isEmpty()) {
            String standard = rootlessUser
                    .map(name -> "~" + name + "/.local/share/docker")
                    .orElse("/var/lib/docker");
            return "the engine's data remains in "
                    + host.readFiles().daemonJson().path("data-root").asString(standard);
        }
        EngineStatus.Running running = status.daemon().get();
        // A rootless engine runs a containerd of its own, below the data root.
        return running.usesContainerdStore() && rootlessUser.isEmpty()
                ? "volumes remain in " + running.dataRoot()
                        + ", and images in containerd's directory, by default /var/lib/containerd"
                : "images and volumes remain in " + running.dataRoot();
    }

    /**
     * Returns whether the host has an engine that this installer did not install. Returns false if no engine is
     * installed, so that an interrupted uninstallation can finish.
     */
    private static boolean hasEngineFromAnotherSource(EngineHost host, EngineStatus status, EngineInstaller installer)
            throws RemoteException, InterruptedException {
        return status.installed()
                && !host.connection().query(installer.checkOrigin()).isSuccess();
    }
}
