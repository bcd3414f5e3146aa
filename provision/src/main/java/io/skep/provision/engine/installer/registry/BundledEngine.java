package io.skep.provision.engine.installer.registry;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.bundle.Bundle;
import io.skep.provision.bundle.BundleManifest;
import io.skep.provision.bundle.BundlePart;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Expands the spec of an engine that references a bundle. The expanded spec lists the bundle's engine, that engine's
 * SHA-256 and each image. As a result, the plan shows the contents, a different bundle with the same name appears as a
 * change, and apply installs exactly what was planned.
 */
public final class BundledEngine {

    public static final String BUNDLE_KEY = EngineSource.BUNDLE.keyword();

    private BundledEngine() {}

    /**
     * Returns the bundle's engine as a file to install, given the name of that part of the bundle.
     */
    static InstallerFile enginePart(EngineSpec.BundleBlock bundle, String name) {
        return new InstallerFile(
                LocalFile.partReference(bundle.file().known().orElse(""), name),
                /* isUrl= */ false,
                bundle.sha256().orElse(""));
    }

    /** Returns the refresh target with its desired spec expanded from the bundle. */
    public static RefreshTarget expand(Path directory, RefreshTarget target) {
        return new RefreshTarget(
                target.address(),
                target.desired().map(spec -> expand(directory, spec, target.stored())),
                target.stored(),
                target.outputs(),
                target.pending());
    }

    /**
     * Returns the spec expanded from its bundle. If the bundle cannot be read, uses the contents stored in the state.
     */
    public static Entries expand(Path directory, Entries spec, Optional<Entries> stored) {
        EngineSpec engine = EngineSpec.of(spec);
        Optional<String> file = engine.bundled().file().known();
        if (file.isEmpty() || isExpanded(engine)) {
            return spec;
        }
        try (Bundle bundle = Bundle.open(directory.resolve(file.get()))) {
            return withContents(spec, engine, file.get(), bundle.manifest());
        } catch (IOException e) {
            // BundleCheck reports the problem if the bundle is actually needed.
            return stored.map(EngineSpec::of)
                    .filter(prior -> prior.bundled().file().known().equals(file)
                            && prior.comesFrom(EngineSource.BUNDLE) == engine.comesFrom(EngineSource.BUNDLE))
                    .map(prior -> withPreloadedImages(spec.with(BUNDLE_KEY, prior.bundle()), bundledImages(prior)))
                    .orElse(spec);
        }
    }

    private static Entries withContents(Entries spec, EngineSpec configured, String file, BundleManifest manifest) {
        List<String> images = manifest.images().stream()
                .map(part -> LocalFile.partReference(file, part.name()))
                .toList();
        Entries bundle = configured.bundle();
        if (configured.comesFrom(EngineSource.BUNDLE) && manifest.engine().isPresent()) {
            BundlePart engine = manifest.engine().get();
            bundle = bundle.with(engine.kind().key(), Values.text(engine.name()))
                    .with(EngineSource.SHA256, Values.text(engine.sha256()));
        }
        return withPreloadedImages(spec.with(BUNDLE_KEY, bundle), images);
    }

    /**
     * Appends images to the preload list. Existing entries are kept as they are, including sensitive and unknown
     * values.
     */
    private static Entries withPreloadedImages(Entries spec, List<String> images) {
        List<Value> preload = new ArrayList<>(Values.itemsOf(spec, EngineSpec.PRELOAD));
        images.forEach(image -> preload.add(Values.text(image)));
        return preload.isEmpty() ? spec : spec.with(EngineSpec.PRELOAD, new Value.Items(preload));
    }

    /** Returns whether a spec has already been expanded from its bundle. */
    public static boolean isExpanded(EngineSpec spec) {
        return spec.bundled().sha256().isPresent() || !bundledImages(spec).isEmpty();
    }

    private static List<String> bundledImages(EngineSpec spec) {
        String file = spec.bundled().file().known().orElse("");
        return spec.preload().known().stream()
                .filter(reference -> reference.startsWith(LocalFile.partReference(file, "")))
                .toList();
    }
}
