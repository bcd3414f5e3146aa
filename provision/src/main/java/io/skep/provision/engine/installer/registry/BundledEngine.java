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

    /** Returns the engine file to install if the bundle contains an engine part of the given kind. */
    static Optional<InstallerFile> enginePart(Entries spec, BundlePart.PartKind kind) {
        Entries bundle = Values.entriesOf(spec, BUNDLE_KEY);
        return Values.textOf(bundle, kind.key())
                .map(name -> new InstallerFile(
                        LocalFile.partReference(bundlePath(spec).orElse(""), name),
                        false,
                        Values.textOf(bundle, EngineSource.SHA256).orElse("")));
    }

    /** Returns the refresh target with its desired spec expanded from the bundle. */
    public static RefreshTarget expand(Path directory, RefreshTarget target) {
        return new RefreshTarget(
                target.address(),
                target.desired().map(spec -> expand(directory, spec, target.stored())),
                target.stored(),
                target.outputs());
    }

    /**
     * Returns the spec expanded from its bundle. If the bundle cannot be read, uses the contents stored in the state.
     */
    public static Entries expand(Path directory, Entries spec, Optional<Entries> stored) {
        Optional<String> file = bundlePath(spec);
        if (file.isEmpty() || isExpanded(spec)) {
            return spec;
        }
        try (Bundle bundle = Bundle.open(directory.resolve(file.get()))) {
            return withContents(spec, file.get(), bundle.manifest());
        } catch (IOException e) {
            // BundleCheck reports the problem if the bundle is actually needed.
            return stored.filter(
                            prior -> bundlePath(prior).equals(file) && installsEngine(prior) == installsEngine(spec))
                    .map(prior -> withPreloadedImages(
                            spec.with(BUNDLE_KEY, prior.get(BUNDLE_KEY)), bundledImages(prior, file.get())))
                    .orElse(spec);
        }
    }

    private static Entries withContents(Entries spec, String file, BundleManifest manifest) {
        List<String> images = manifest.images().stream()
                .map(part -> LocalFile.partReference(file, part.name()))
                .toList();
        Entries bundle = Values.entriesOf(spec, BUNDLE_KEY);
        if (installsEngine(spec) && manifest.engine().isPresent()) {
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

    /** Returns the path of the bundle that a spec references. */
    public static Optional<String> bundlePath(Entries spec) {
        return Values.textOf(Values.entriesOf(spec, BUNDLE_KEY), EngineSource.FILE);
    }

    /** Returns whether the engine itself, and not only images, comes from the bundle. */
    public static boolean installsEngine(Entries spec) {
        return EngineSource.of(spec).filter(EngineSource.BUNDLE::equals).isPresent();
    }

    /** Returns whether a spec has already been expanded from its bundle. */
    public static boolean isExpanded(Entries spec) {
        return Values.textOf(Values.entriesOf(spec, BUNDLE_KEY), EngineSource.SHA256)
                        .isPresent()
                || !bundledImages(spec, bundlePath(spec).orElse("")).isEmpty();
    }

    private static List<String> bundledImages(Entries spec, String file) {
        return Values.textsOf(spec, EngineSpec.PRELOAD).stream()
                .filter(reference -> reference.startsWith(LocalFile.partReference(file, "")))
                .toList();
    }
}
