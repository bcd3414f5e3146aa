package io.skep.swarm.cluster.legacy;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.image.Registry;
import io.skep.swarm.manager.AdvertiseAddress;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Ensures that a legacy Swarm container is running on a host as the spec describes. An owned container that differs is
 * recreated, because the engine cannot change a container's command. A container that this topology does not own is
 * never modified.
 *
 * @param roleName {@code manager} or {@code agent}
 */
public record RunLegacyContainer(
        Address address, Entries spec, @JsonProperty("part") String roleName) implements ClusterStep.OnHost {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final int CHECK_COUNT = 3;

    @Override
    public String title() {
        return "Run " + role().containerName() + " on " + address.label();
    }

    private LegacyRole role() {
        return LegacyRole.valueOf(roleName.toUpperCase(Locale.ROOT));
    }

    /** A container that differs from its spec is created again. */
    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.RemovesObject(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, address);
        LegacySpec desired = LegacySpec.of(context.resolve(spec));
        LegacyContainerSpec containerSpec = LegacyContainerSpec.of(
                role(), desired, AdvertiseAddress.resolve(context, host(), desired.advertiseAddr()));
        Optional<LegacyContainer> existing = LegacyContainer.find(engine, role(), context.outputs(address));
        List<String> differences =
                existing.isEmpty() ? List.of() : findDifferences(context, engine, containerSpec, existing.get());
        boolean keepExisting = existing.isPresent() && differences.isEmpty();
        if (!keepExisting) {
            // Pull the image before removing the running container.
            ensureImage(context, engine, containerSpec.image());
        }
        if (existing.isPresent() && !keepExisting) {
            context.progress("Recreating the container because " + String.join("; ", differences));
            RemoveLegacyContainer.remove(engine, existing.get());
        }
        String id = keepExisting ? existing.get().id() : create(context, engine, containerSpec);
        if (!keepExisting || !existing.get().running()) {
            engine.post(ApiPath.to("/containers", id, "start"));
            verifyStaysRunning(context, engine, id);
        }
        Entries outputs = Entries.NONE.with(role().idOutput(), Values.text(id));
        return role() == LegacyRole.MANAGER
                ? outputs.with("endpoint", Values.text(LegacyRefresher.endpoint(containerSpec.arguments())))
                : outputs;
    }

    private List<String> findDifferences(
            ApplyContext context, EngineApi engine, LegacyContainerSpec containerSpec, LegacyContainer existing)
            throws RemoteException {
        Optional<String> foreignReason = existing.foreignReason(role(), context.ownership(), context.outputs(address));
        if (foreignReason.isPresent()) {
            throw new RemoteException(
                    engine.host() + ": container " + existing.name() + " already exists: " + foreignReason.get()
                            + ". Adopt it with an import block or `skep adopt`, or run `docker rm -f " + existing.name()
                            + "` to remove it",
                    false);
        }
        return containerSpec.differencesFrom(existing);
    }

    private String create(ApplyContext context, EngineApi engine, LegacyContainerSpec containerSpec)
            throws RemoteException, InterruptedException {
        return engine.create(
                ApiPath.to("/containers/create").with("name", role().containerName()),
                containerSpec.createRequest(context.ownership(), address));
    }

    /**
     * Fails unless the container stays running. Given invalid arguments, Swarm exits immediately and the engine
     * restarts it forever.
     */
    private void verifyStaysRunning(ApplyContext context, EngineApi engine, String id)
            throws RemoteException, InterruptedException {
        for (int check = 0; check < CHECK_COUNT; check++) {
            context.sleep(CHECK_INTERVAL);
            Optional<LegacyContainer> current = LegacyContainer.inspect(engine, id);
            if (current.filter(LegacyContainer::running).isEmpty()) {
                throw new RemoteException(
                        engine.host() + ": " + role().containerName() + " stopped right after starting (exit code "
                                + current.map(LegacyContainer::exitCode).orElse(0)
                                + "). On that host, run: docker logs " + role().containerName(),
                        false);
            }
        }
    }

    /** Pulls the image, as docker-machine did, unless the engine has it, for example from a preloaded archive. */
    private static void ensureImage(ApplyContext context, EngineApi engine, String image)
            throws RemoteException, InterruptedException {
        if (ImageView.find(engine, new ImageName(image)).isPresent()) {
            return;
        }
        context.progress("Pulling " + image);
        try {
            engine.pull(image, Registry.authFor(context, new ImageName(image)));
        } catch (RemoteException e) {
            throw new RemoteException(
                    engine.host() + ": image " + image + " is not on the engine and could not be pulled: "
                            + FailureMessage.of(e)
                            + ". Export it with `docker save` and preload the archive: engine { preload = [\"swarm.tar\"] }",
                    e.retryable(),
                    e);
        }
    }
}
