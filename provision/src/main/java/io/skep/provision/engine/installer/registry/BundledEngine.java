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
 * The spec of an engine whose block names a bundle, with what is in that: the part that is installed and its SHA-256, and each image. So the plan says
 * it, another bundle of the same name is a difference, and apply installs nothing else than was planned.
 */
public final class BundledEngine {

    public static final String WORD = EngineSource.BUNDLE.word();

    private BundledEngine() {}

    /** What is installed, where the bundle has it packed in this way. */
    static Optional<InstallerFile> part(Entries spec, BundlePart.Kind kind) {
        Entries bundle = Values.entriesOf(spec, WORD);
        return Values.textOf(bundle, kind.word())
                .map(name -> new InstallerFile(
                        LocalFile.named(file(spec).orElse(""), name),
                        false,
                        Values.textOf(bundle, EngineSource.SHA256).orElse("")));
    }

    /** What to look at, with all that the bundle says of what is wanted. */
    public static RefreshTarget exactly(Path folder, RefreshTarget target) {
        return new RefreshTarget(
                target.address(),
                target.wanted().map(spec -> exactly(folder, spec, target.recorded())),
                target.recorded(),
                target.outputs());
    }

    /** A spec with all that its bundle says; where that cannot be read, with what it said when it was recorded. */
    public static Entries exactly(Path folder, Entries spec, Optional<Entries> recorded) {
        Optional<String> file = file(spec);
        if (file.isEmpty() || known(spec)) {
            return spec;
        }
        try (Bundle bundle = Bundle.open(folder.resolve(file.get()))) {
            return with(spec, file.get(), bundle.contents());
        } catch (IOException unreadable) {
            // BundleCheck says what is wrong with it, where it is needed.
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

    /** What is written beside them stays as it is, a secret or known only later. */
    private static Entries preloading(Entries spec, List<String> images) {
        List<Value> all = new ArrayList<>(Values.itemsOf(spec, EngineSpec.PRELOAD));
        images.forEach(image -> all.add(Values.text(image)));
        return all.isEmpty() ? spec : spec.with(EngineSpec.PRELOAD, new Value.Items(all));
    }

    /** The bundle that a spec names. */
    public static Optional<String> file(Entries spec) {
        return Values.textOf(Values.entriesOf(spec, WORD), EngineSource.FILE);
    }

    /** Whether the engine itself comes from the bundle, not only images. */
    public static boolean installs(Entries spec) {
        return EngineSource.of(spec).filter(EngineSource.BUNDLE::equals).isPresent();
    }

    /** Whether a spec says already what is in its bundle. */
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
