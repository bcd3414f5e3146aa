package io.skep.provision.engine;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.archive.ArchiveType;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives the builds the names that the plan could not know, because their archives were not built yet. It follows the last of those.
 *
 * @param spec the {@link RebuiltTags#ATTRIBUTE} that each engine has in the state, by its address
 */
public record NameBuilds(Address address, Entries spec) implements Step.Harmless, Step.OnResource {

    /** Returns the value that this step gives a tag or an engine's address, or else the fallback. */
    static Value lookUp(Address archive, String key, Value fallback) {
        Value names = Value.Later.of(new Value.Origin(archive.toString(), ArchiveType.BUILD_NAMES), Outline.NONE);
        return new Value.Later(
                new Value.Source(
                        "try(names[key], fallback)",
                        Entries.of(Map.of("names", names, "key", Values.text(key), "fallback", fallback))),
                OpaqueValues.origins(List.of(names)));
    }

    /** Returns the step if an engine waits for it. */
    public static List<Step> plan(Address archive, PlanContext context) {
        Map<String, Value> stored = new TreeMap<>();
        boolean isAwaited = false;
        for (Address engine : RebuiltArchives.loadingEngines(context)) {
            stored.put(
                    engine.toString(), Values.textEntries(new TreeMap<>(RebuiltTags.in(context.storedSpec(engine)))));
            isAwaited |= Address.originsOf(context.spec(engine).orElseThrow().get(RebuiltTags.ATTRIBUTE))
                    .anyMatch(archive::equals);
        }
        return isAwaited ? List.of(new NameBuilds(archive, Entries.of(stored))) : List.of();
    }

    @Override
    public String title() {
        return "Compare the archives with the images on the nodes";
    }

    @Override
    public Entries run(ApplyContext context) throws InterruptedException {
        List<ArchiveBuilds.Loader> loaders = new ArrayList<>();
        spec.entries().forEach((key, stored) -> {
            Address engine = Address.parse(key);
            Entries preload = context.resolveDeferred(Entries.NONE.with(
                    EngineSpec.PRELOAD, context.plannedSpec(engine).get(EngineSpec.PRELOAD)));
            loaders.add(new ArchiveBuilds.Loader(
                    engine,
                    EngineSpec.of(OpaqueValues.containsUnknown(preload) ? preload : context.resolve(preload))
                            .preload()
                            .known(),
                    /* unbuilt= */ List.of(),
                    RebuiltTags.in(Entries.NONE.with(RebuiltTags.ATTRIBUTE, stored)),
                    /* loads= */ !context.outputs(engine.node()).equals(Entries.NONE)));
        });
        ArchiveBuilds builds = ArchiveBuilds.read(context, loaders, context.parallelism());
        Map<String, Value> names = new TreeMap<>();
        builds.byTag().forEach((tag, name) -> names.put(tag, Values.text(name)));
        builds.names().forEach((engine, own) -> names.put(engine.toString(), Values.textEntries(new TreeMap<>(own))));
        return Entries.NONE.with(ArchiveType.BUILD_NAMES, Entries.of(names));
    }
}
