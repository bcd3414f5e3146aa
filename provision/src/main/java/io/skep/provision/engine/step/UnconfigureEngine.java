package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.DockerGroup;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Takes skep's settings back from an engine on a host that stays. Those that say where its containers, images and volumes are stay: without them it
 * would start empty. The packages stay too, and may be upgraded by others again.
 */
public record UnconfigureEngine(Address address, Entries spec) implements Step {

    private static final Set<String> STORAGE = Set.of("data_root", "storage_driver", "storage_opts");

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Take skep's settings from Docker Engine on " + address.label();
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(world, address);
        EngineStatus status = host.status();
        EngineFiles before = host.files();
        TreeMap<String, Value> dropped = new TreeMap<>(spec.entries());
        dropped.keySet().removeAll(STORAGE);
        // Among the features is which of two stores has the images.
        dropped.put("options", Values.entriesOf(spec, "options").with("features", Value.NOTHING));
        EngineFiles after = host.wanted(before, Entries.NONE, new Entries(dropped), false);
        if (!after.equals(before)) {
            after.write(host.connection(), before);
        }
        EngineFiles.checked(host.connection().run(EngineFiles.FORGET));
        DockerGroup.dismiss(host, DockerGroup.named(spec));
        if (status.installed()) {
            HostFacts facts = host.facts();
            Optional<EngineInstaller> installer = EngineSources.find(facts, spec);
            if (installer.isPresent()) {
                EngineFiles.checked(host.connection().run(installer.get().release()));
            }
            if (!after.equals(before)) {
                host.restarted(Entries.NONE, after.tls().listensElsewhere(before.tls()))
                        .ifPresent(wrong ->
                                world.say("warning: the engine does not run without skep's settings: " + wrong));
            }
        }
        return Entries.NONE;
    }
}
