package io.skep.provision.engine;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.core.survey.PlannedImplication;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.archive.ArchiveSpec;
import io.skep.provision.bundle.ImageTag;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.images.OverriddenTags;
import io.skep.provision.engine.images.PresentImages;
import io.skep.provision.engine.installer.registry.BundledEngine;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.step.EnginePart;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Rolls out an archive that was rebuilt under its old tag. The engines give the new image a {@linkplain RebuiltTags name of its own},
 * and the services get that name. A tag that has never been rebuilt stays as it is written.
 */
public final class RebuiltArchives implements PlannedImplication {

    @Override
    public Topology assume(Topology topology, SortedMap<Address, ResourceState> state) {
        Map<String, String> names = new TreeMap<>();
        Address.ofKind(state, Kinds.ENGINE).values().forEach(engine -> names.putAll(RebuiltTags.in(engine.spec())));
        return withNames(
                topology,
                names,
                engine -> state.containsKey(engine)
                        ? RebuiltTags.in(state.get(engine).spec()).keySet()
                        : Set.of());
    }

    /** A rebuilt archive is new code, so a hold must see its name. */
    @Override
    public Topology revise(Topology topology, State state, Draft draft) throws InterruptedException {
        boolean hasHold = state.releases().values().stream()
                .anyMatch(record -> record.hold().isPresent());
        return hasHold ? addTo(topology, state.resources(), draft) : topology;
    }

    @Override
    public Topology addTo(Topology topology, SortedMap<Address, ResourceState> state, Draft draft)
            throws InterruptedException {
        List<Address> engines = Address.ofKind(topology.resources(), Kinds.NODE).keySet().stream()
                .map(Address::engine)
                .filter(engine -> EngineSpec.of(topology.spec(engine)).mayPreload()
                        || topology.spec(engine).get(BundledEngine.BUNDLE_KEY) instanceof Entries)
                .toList();
        if (engines.isEmpty() || Address.ofKind(state, Kinds.NODE).isEmpty()) {
            return topology;
        }
        ReadContext reads = draft.reads();
        PlanContext plan = draft.changes();
        Set<String> rebuilt = new TreeSet<>();
        for (ResourceState engine : Address.ofKind(state, Kinds.ENGINE).values()) {
            rebuilt.addAll(RebuiltTags.in(engine.spec()).keySet());
            rebuilt.addAll(EngineOutputs.of(engine.outputs()).replacedTags());
        }
        FanOut.map(engines, draft.parallelism(), engine -> replacedOn(engine, reads, plan))
                .forEach(rebuilt::addAll);
        if (rebuilt.isEmpty()) {
            return topology;
        }

        Map<List<String>, Optional<Map<String, String>>> idsByArchives = new HashMap<>();
        Map<Address, Set<String>> tagsByEngine = new HashMap<>();
        Map<String, SortedSet<String>> ids = new TreeMap<>();
        for (Address engine : engines) {
            Optional<Map<String, String>> found = idsByArchives.computeIfAbsent(
                    archivesOf(engine, plan), archives -> idsByTag(reads, plan, archives));
            if (found.isEmpty()) {
                // What the archives hold is not known, so the services keep the builds that they have.
                return assume(topology, state);
            }
            tagsByEngine.put(engine, found.get().keySet());
            found.get()
                    .forEach((tag, id) ->
                            ids.computeIfAbsent(tag, _ -> new TreeSet<>()).add(id));
        }
        Map<String, String> names = new TreeMap<>();
        ids.keySet().retainAll(rebuilt);
        ids.forEach((tag, builds) -> names.put(tag, RebuiltTags.ofBuild(tag, builds)));
        return withNames(topology, names, engine -> tagsByEngine.getOrDefault(engine, Set.of()));
    }

    private static List<String> archivesOf(Address engine, PlanContext plan) {
        return EngineSpec.of(plan.spec(engine).orElse(Entries.NONE)).preload().known();
    }

    /** Returns the ID that each tag has once the archives are loaded, or empty if one is missing or about to be built. */
    private static Optional<Map<String, String>> idsByTag(ReadContext reads, PlanContext plan, List<String> archives) {
        Map<String, String> ids = new TreeMap<>();
        for (String archive : archives) {
            try (LocalFile file = LocalFile.open(reads.directory(), archive)) {
                file.images()
                        .images()
                        .forEach(image -> image.tags().forEach(tag -> ids.put(ImageTag.normalize(tag), image.id())));
            } catch (IOException _) {
                return Optional.empty();
            }
        }
        return Optional.of(ids).filter(_ -> archives.stream().noneMatch(archive -> isBuiltBy(plan, archive)));
    }

    private static boolean isBuiltBy(PlanContext plan, String file) {
        return plan.addresses(Kinds.ARCHIVE).stream()
                .flatMap(archive -> plan.change(archive).valuesAfter().stream())
                .anyMatch(spec -> ArchiveSpec.of(spec).file().is(file));
    }

    /** Returns the tags that have another image on a node than its archives are about to give them. */
    private static Set<String> replacedOn(Address engine, ReadContext reads, PlanContext plan)
            throws InterruptedException {
        boolean loads = plan.isStored(engine.node())
                && reads.reachability(engine.host()).engineAnswers()
                && plan.differences(engine).stream()
                        .map(EnginePart::topLevelAttribute)
                        .anyMatch(EngineSpec.PRELOAD::equals);
        Set<String> replaced = new TreeSet<>();
        if (!loads) {
            return replaced;
        }
        List<String> archives = archivesOf(engine, plan);
        OverriddenTags overridden = OverriddenTags.read(reads.directory(), archives);
        try {
            ReadOnlyConnection host = reads.connectReadOnly(engine.host());
            PresentImages images = PresentImages.read(
                    host.prefetch(List.of(PresentImages.COMMAND), List.of()), EngineStatus.read(host));
            for (String archive : archives) {
                if (LocalFile.exists(reads.directory(), archive) && !isBuiltBy(plan, archive)) {
                    try (LocalFile file = LocalFile.open(reads.directory(), archive)) {
                        replaced.addAll(images.replacedTags(host, file, overridden.in(archive)));
                    }
                }
            }
        } catch (RemoteException | IOException _) {
            // The step that loads the archives reports the cause, or records the tags that it has replaced.
        }
        return replaced;
    }

    private static Topology withNames(
            Topology topology, Map<String, String> names, Function<Address, Set<String>> tagsOfEngine) {
        if (names.isEmpty()) {
            return topology;
        }
        SortedMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        Address.ofKind(topology.resources(), Kinds.ENGINE).forEach((address, engine) -> {
            SortedMap<String, String> own = new TreeMap<>(names);
            own.keySet().retainAll(tagsOfEngine.apply(address));
            if (!own.isEmpty()) {
                resources.put(
                        address, engine.withSpec(engine.spec().with(RebuiltTags.ATTRIBUTE, Values.textEntries(own))));
            }
        });
        Address.ofKind(topology.resources(), Kinds.SERVICE).forEach((address, service) -> {
            if (service.spec().get("image") instanceof Value.Text(String image)
                    && !image.contains("@")
                    && !followsRegistry(service.spec())) {
                String name = names.getOrDefault(ImageTag.normalize(image), image);
                resources.put(address, service.withSpec(service.spec().with("image", Values.text(name))));
            }
        });
        return topology.with(resources);
    }

    /** Many Compose files say {@code pull_policy: always}, so a stack prefers an archive all the same. */
    private static boolean followsRegistry(Entries service) {
        return service.get("resolve_image").equals(Values.text("always"))
                && !Values.entriesOf(service, "labels").entries().containsKey("com.docker.stack.namespace");
    }
}
