package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.DockerGroup;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Removes skep's settings from an engine on a host that is not destroyed. Storage settings are kept, because the engine
 * would otherwise start without its containers, images and volumes. The packages stay installed, and their holds are
 * released.
 */
public record UnconfigureEngine(Address address, Entries spec) implements StepOnHost {

    private static final Set<String> STORAGE_ATTRIBUTES = Set.of("data_root", "storage_driver", "storage_opts");

    @Override
    public String title() {
        return "Remove skep's settings from Docker Engine on " + address.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.RestartsEngine(address.host()));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(context, address);
        EngineStatus status = host.readStatus();
        EngineFiles before = host.readFiles();
        EngineSpec engine = EngineSpec.of(spec);
        TreeMap<String, Value> removedSettings = new TreeMap<>(spec.entries());
        removedSettings.keySet().removeAll(STORAGE_ATTRIBUTES);
        // Keep the features, because one of them selects the image store, and the remapping, which selects the
        // directory.
        removedSettings.put(
                EngineSpec.OPTIONS,
                engine.options().known().with("features", Value.NOTHING).with("userns-remap", Value.NOTHING));
        EngineFiles after = host.desiredFiles(before, Entries.NONE, new Entries(removedSettings), false);
        if (!after.equals(before)) {
            after.write(host.connection(), before);
        }
        EngineFiles.requireSuccess(host.connection().run(EngineFiles.DELETE_BACKUP));
        DockerGroup.removeMembers(host, DockerGroup.usersOf(spec));
        if (status.installed()) {
            HostFacts facts = host.facts();
            Optional<EngineInstaller> installer = EngineSources.find(facts, engine);
            if (installer.isPresent()) {
                EngineFiles.requireSuccess(host.connection().run(installer.get().releaseHold()));
            }
            if (!after.equals(before)) {
                host.restartAndVerify(EngineSpec.NONE, after.tls().needsSocketReopen(before.tls()))
                        .ifPresent(problem -> context.progress(
                                "warning: the engine is not running correctly without skep's settings: " + problem));
            }
        }
        return Entries.NONE;
    }
}
