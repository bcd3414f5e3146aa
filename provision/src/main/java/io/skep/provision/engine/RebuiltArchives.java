package io.skep.provision.engine;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.core.survey.PlannedImplication;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.archive.ArchiveSpec;
import io.skep.provision.bundle.ImageTag;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.engine.ArchiveBuilds.Loader;
import io.skep.provision.engine.installer.registry.BundledEngine;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.step.EnginePart;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Rolls out an archive that was rebuilt under its old tag. The engines give the new image a {@linkplain RebuiltTags name of its own},
 * and the services get that name. A tag that has never been rebuilt stays as it is written. If the apply builds the
 * archive, the name is unknown until {@link NameBuilds} has run.
 */
public final class RebuiltArchives implements PlannedImplication {

    @Override
    public Topology assume(Topology topology, SortedMap<Address, ResourceState> state) {
        Map<Address, Map<String, String>> names = new TreeMap<>();
        Address.ofKind(state, Kinds.ENGINE)
                .forEach((address, engine) -> names.put(address, RebuiltTags.in(engine.spec())));
        return withNames(topology, new ArchiveBuilds(names, Set.of()));
    }

    /** A rebuilt archive is new code, so a hold must see its name. An archive that is not built yet may be the same code. */
    @Override
    public Topology revise(Topology topology, State state, Draft draft) throws InterruptedException {
        boolean hasHold = state.releases().values().stream()
                .anyMatch(record -> record.hold().isPresent());
        return hasHold && unbuiltArchives(draft.changes()).isEmpty()
                ? addTo(topology, state.resources(), draft)
                : topology;
    }

    @Override
    public Topology addTo(Topology topology, SortedMap<Address, ResourceState> state, Draft draft)
            throws InterruptedException {
        boolean hasArchives = Address.ofKind(topology.resources(), Kinds.ENGINE).values().stream()
                .anyMatch(engine -> EngineSpec.of(engine.spec()).mayPreload()
                        || engine.spec().get(BundledEngine.BUNDLE_KEY) instanceof Entries);
        if (!hasArchives || Address.ofKind(state, Kinds.NODE).isEmpty()) {
            return topology;
        }
        PlanContext plan = draft.changes();
        Map<String, Address> unbuilt = unbuiltArchives(plan);
        List<Loader> loaders = loadingEngines(plan).stream()
                .map(engine -> loaderOf(engine, plan, unbuilt.keySet()))
                .toList();
        ArchiveBuilds builds = ArchiveBuilds.read(draft.reads(), loaders, draft.parallelism());
        Map<Address, String> waiting = tagsOfServices(topology);
        waiting.values().retainAll(builds.unsettled());
        waiting.keySet()
                .removeIf(service -> Values.textOf(plan.storedSpec(service), "image")
                        .orElse("")
                        .contains("@"));
        if (waiting.isEmpty()) {
            return withNames(topology, builds);
        }
        SortedMap<Address, Resource> resources =
                new TreeMap<>(withNames(topology, builds).resources());
        Address last = buildLast(
                resources,
                loaders.stream()
                        .flatMap(loader -> loader.unbuilt().stream())
                        .distinct()
                        .map(unbuilt::get)
                        .toList());
        waiting.forEach((service, tag) -> set(
                resources,
                service,
                "image",
                NameBuilds.lookUp(last, tag, topology.spec(service).get("image"))));
        for (Loader loader : loaders) {
            Set<String> tags = LocalFile.idsByTag(draft.reads().directory(), loader.archives())
                    .keySet();
            if (!loader.unbuilt().isEmpty() || !Collections.disjoint(waiting.values(), tags)) {
                Value names = NameBuilds.lookUp(last, loader.engine().toString(), Value.NOTHING);
                set(resources, loader.engine(), RebuiltTags.ATTRIBUTE, names);
            }
        }
        return topology.with(resources);
    }

    /** Returns the engines of the nodes that have archives. */
    static List<Address> loadingEngines(PlanContext plan) {
        return plan.desiredAddresses(Kinds.NODE).stream()
                .map(Address::engine)
                .filter(engine ->
                        EngineSpec.of(plan.spec(engine).orElse(Entries.NONE)).mayPreload())
                .toList();
    }

    private static Loader loaderOf(Address engine, PlanContext plan, Set<String> unbuilt) {
        List<String> archives =
                EngineSpec.of(plan.spec(engine).orElseThrow()).preload().known();
        return new Loader(
                engine,
                archives,
                archives.stream().filter(unbuilt::contains).toList(),
                RebuiltTags.in(plan.storedSpec(engine)),
                plan.isStored(engine.node())
                        && plan.differences(engine).stream()
                                .map(EnginePart::topLevelAttribute)
                                .anyMatch(EngineSpec.PRELOAD::equals));
    }

    /** Returns the archives that the plan builds, by their files. */
    private static Map<String, Address> unbuiltArchives(PlanContext plan) {
        Map<String, Address> byFile = new TreeMap<>();
        plan.addresses(Kinds.ARCHIVE)
                .forEach(archive -> plan.change(archive)
                        .valuesAfter()
                        .flatMap(spec -> ArchiveSpec.of(spec).file().known())
                        .ifPresent(file -> byFile.put(file, archive)));
        return byFile;
    }

    /** Makes one of the archives wait for the others, and returns it. */
    private static Address buildLast(SortedMap<Address, Resource> resources, List<Address> archives) {
        Set<Address> needed = new HashSet<>();
        Deque<Address> queue = new ArrayDeque<>(archives);
        while (!queue.isEmpty()) {
            Stream.ofNullable(resources.get(queue.remove()))
                    .flatMap(resource -> resource.dependencies().stream())
                    .filter(needed::add)
                    .forEach(queue::add);
        }
        Address last = archives.stream()
                .filter(archive -> !needed.contains(archive))
                .findFirst()
                .orElseThrow();
        List<Address> others =
                archives.stream().filter(archive -> !archive.equals(last)).toList();
        resources.computeIfPresent(last, (_, archive) -> archive.dependingOn(others));
        return last;
    }

    private static void set(SortedMap<Address, Resource> resources, Address address, String attribute, Value value) {
        resources.computeIfPresent(
                address,
                (_, resource) -> resource.withSpec(resource.spec().with(attribute, value))
                        .dependingOnOriginsOf(value));
    }

    private static Topology withNames(Topology topology, ArchiveBuilds builds) {
        Map<String, String> byTag = builds.byTag();
        if (byTag.isEmpty()) {
            return topology;
        }
        SortedMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        builds.names().forEach((engine, names) -> {
            if (!names.isEmpty()) {
                set(resources, engine, RebuiltTags.ATTRIBUTE, Values.textEntries(new TreeMap<>(names)));
            }
        });
        tagsOfServices(topology).forEach((service, tag) -> {
            if (byTag.containsKey(tag)) {
                set(resources, service, "image", Values.text(byTag.get(tag)));
            }
        });
        return topology.with(resources);
    }

    /** Returns the tag of each service that an archive may supply. */
    private static Map<Address, String> tagsOfServices(Topology topology) {
        Map<Address, String> tags = new TreeMap<>();
        Address.ofKind(topology.resources(), Kinds.SERVICE).forEach((address, service) -> {
            if (service.spec().get("image") instanceof Value.Text(String image)
                    && !image.contains("@")
                    && !followsRegistry(service.spec())) {
                tags.put(address, ImageTag.normalize(image));
            }
        });
        return tags;
    }

    /** Many Compose files say {@code pull_policy: always}, so a stack prefers an archive all the same. */
    private static boolean followsRegistry(Entries service) {
        return service.get("resolve_image").equals(Values.text("always"))
                && !Values.entriesOf(service, "labels").entries().containsKey("com.docker.stack.namespace");
    }
}
