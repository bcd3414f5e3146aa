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
 * Expands the spec of an engine that references a bundle with the bundle's contents: the engine part, its SHA-256 and
 * each image. As a result, the plan shows the contents, a different bundle with the same name appears as a change, and
 * apply installs exactly what was planned.
 */
public final class BundledEngine {

    public static final String WORD = EngineSource.BUNDLE.word();

    private BundledEngine() {}

    /** Returns the engine file to install if the bundle contains an engine part of the given kind. */
    static Optional<InstallerFile> part(Entries spec, BundlePart.Kind kind) {
        Entries bundle = Values.entriesOf(spec, WORD);
        return Values.textOf(bundle, kind.word())
                .map(name -> new InstallerFile(
                        LocalFile.named(file(spec).orElse(""), name),
                        false,
                        Values.textOf(bundle, EngineSource.SHA256).orElse("")));
    }

    /** Returns the refresh target with its desired spec expanded from the bundle. */
    public static RefreshTarget exactly(Path folder, RefreshTarget target) {
        return new RefreshTarget(
                target.address(),
                target.wanted().map(spec -> exactly(folder, spec, target.recorded())),
                target.recorded(),
                target.outputs());
    }

    /**
     * Returns the spec expanded from its bundle. If the bundle cannot be read, uses the contents stored in the state.
     */
    public static Entries exactly(Path folder, Entries spec, Optional<Entries> recorded) {
        Optional<String> file = file(spec);
        if (file.isEmpty() || known(spec)) {
            return spec;
        }
        try (Bundle bundle = Bundle.open(folder.resolve(file.get()))) {
            return with(spec, file.get(), bundle.contents());
        } catch (IOException unreadable) {
            // BundleCheck reports the problem if the bundle is actually needed.
            return recorded.filter(before -> file(before).equals(file) && installs(before) == installs(spec))
                    .map(before -> preloading(spec.with(WORD, before.get(WORD)), images(before, file.get())))
                    .orElse(spec);
        }
    }

    private static Entries with(Entries spec, String file, BundleManifest contents) {
        List<String> images = contents.images().stream()
                .map(part -> LocalFile.named(file, part.name()))
                .toList();
        Entries bundle = Values.entriesOf(spec, WORD);
        if (installs(spec) && contents.engine().isPresent()) {
            BundlePart engine = contents.engine().get();
            bundle = bundle.with(engine.kind().word(), Values.text(engine.name()))
                    .with(EngineSource.SHA256, Values.text(engine.sha256()));
        }
        return preloading(spec.with(WORD, bundle), images);
    }

    /**
     * Appends images to the preload list. Existing entries are kept as they are, including sensitive and unknown
     * values.
     */
    private static Entries preloading(Entries spec, List<String> images) {
        List<Value> all = new ArrayList<>(Values.itemsOf(spec, EngineSpec.PRELOAD));
        images.forEach(image -> all.add(Values.text(image)));
        return all.isEmpty() ? spec : spec.with(EngineSpec.PRELOAD, new Value.Items(all));
    }

    /** Returns the path of the bundle that a spec references. */
    public static Optional<String> file(Entries spec) {
        return Values.textOf(Values.entriesOf(spec, WORD), EngineSource.FILE);
    }

    /** Returns whether the engine itself, and not only images, comes from the bundle. */
    public static boolean installs(Entries spec) {
        return EngineSource.of(spec).filter(EngineSource.BUNDLE::equals).isPresent();
    }

    /** Returns whether a spec has already been expanded from its bundle. */
    public static boolean known(Entries spec) {
        return Values.textOf(Values.entriesOf(spec, WORD), EngineSource.SHA256).isPresent()
                || !images(spec, file(spec).orElse("")).isEmpty();
    }

    private static List<String> images(Entries spec, String file) {
        return Values.textsOf(spec, EngineSpec.PRELOAD).stream()
                .filter(each -> each.startsWith(LocalFile.named(file, "")))
                .toList();
    }
}
