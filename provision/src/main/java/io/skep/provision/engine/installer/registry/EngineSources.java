package io.skep.provision.engine.installer.registry;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.bundle.BundlePart;
import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.engine.installer.binaries.BinaryArchive;
import io.skep.provision.engine.installer.debian.DockerPackages;
import io.skep.provision.engine.installer.debian.OfflinePackages;
import io.skep.provision.engine.installer.rpm.RpmPackages;
import io.skep.provision.engine.installer.script.InstallScript;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Which installer serves the source that an engine's spec names, and which source an engine came from. */
public final class EngineSources {

    private EngineSources() {}

    /** The installer for the source that a spec names, where it fits a host; for the distribution's packages where the spec names none. */
    public static Optional<EngineInstaller> find(HostFacts facts, Entries spec) {
        return find(facts, spec, asked(spec));
    }

    private static Optional<EngineInstaller> find(HostFacts facts, Entries spec, EngineSource source) {
        return switch (source) {
            case DISTRIBUTION -> Installers.find(facts);
            case DOCKER -> dockers(facts, DockerRepository.of(spec));
            case ARCHIVE ->
                file(spec, source).<EngineInstaller>map(BinaryArchive::new).filter(installer -> installer.fits(facts));
            case BUNDLE -> bundled(spec).filter(installer -> installer.fits(facts));
            case SCRIPT ->
                file(spec, source)
                        .<EngineInstaller>map(script -> new InstallScript(
                                script, Values.textOf(spec, EngineSpec.VERSION).orElse("")))
                        .filter(installer -> installer.fits(facts));
            case NONE -> Optional.empty();
        };
    }

    /** The same; an error for people where none fits. */
    public static EngineInstaller fitting(String host, HostFacts facts, Entries spec) {
        return find(facts, spec)
                .orElseThrow(() -> new UserError(host + ": " + unfit(facts, spec)
                        + ". Install Docker Engine there by hand; skep then configures it"));
    }

    /** Why none fits a host, for people. */
    public static String unfit(HostFacts facts, Entries spec) {
        return switch (asked(spec)) {
            case DISTRIBUTION -> Installers.unfit(facts);
            case DOCKER ->
                "Docker's own packages can be installed on Debian, Ubuntu, Fedora, RHEL and its kin with systemd; this is "
                        + facts.shown() + (facts.init().isEmpty() ? "" : " with " + facts.init());
            case ARCHIVE, SCRIPT ->
                "an archive or a script can install Docker Engine on any Linux with systemd; this is " + facts.shown()
                        + (facts.init().isEmpty() ? "" : " with " + facts.init());
            case BUNDLE ->
                "the engine in the bundle is for "
                        + (BundledEngine.part(spec, BundlePart.Kind.PACKAGES).isPresent()
                                ? "Debian and Ubuntu"
                                : "Linux with systemd")
                        + "; this is " + facts.shown()
                        + (facts.init().isEmpty() ? "" : " with " + facts.init());
            case NONE ->
                "source = \"none\" keeps skep from installing Docker Engine"
                        + Values.textOf(spec, EngineSpec.VERSION)
                                .map(version -> " " + version)
                                .orElse("");
        };
    }

    /** The first source that knows a host's engine as its own, the one that the spec asks for first; empty where somebody else installed it. */
    public static Optional<EngineSource> origin(ReadOnlyConnection host, HostFacts facts, Entries spec)
            throws RemoteException, InterruptedException {
        for (EngineSource source : inOrder(spec)) {
            Optional<EngineInstaller> installer = find(facts, spec, source);
            if (installer.isPresent() && host.look(installer.get().came()).ok()) {
                return Optional.of(source);
            }
        }
        return Optional.empty();
    }

    /** Every installer that may have a version for a host: the one that the spec asks for first. */
    public static List<EngineInstaller> all(HostFacts facts, Entries spec) {
        return inOrder(spec).stream()
                .flatMap(source -> find(facts, spec, source).stream())
                .toList();
    }

    private static Set<EngineSource> inOrder(Entries spec) {
        Set<EngineSource> order = new LinkedHashSet<>(List.of(asked(spec)));
        order.addAll(Arrays.asList(EngineSource.values()));
        return order;
    }

    private static EngineSource asked(Entries spec) {
        return EngineSource.of(spec).orElse(EngineSource.DISTRIBUTION);
    }

    private static Optional<EngineInstaller> dockers(HostFacts facts, DockerRepository docker) {
        return Stream.concat(Stream.of(new DockerPackages(docker, facts)), RpmPackages.dockers(docker).stream())
                .filter(installer -> installer.fits(facts))
                .findFirst();
    }

    private static Optional<EngineInstaller> bundled(Entries spec) {
        return BundledEngine.part(spec, BundlePart.Kind.ARCHIVE)
                .<EngineInstaller>map(BinaryArchive::new)
                .or(() -> BundledEngine.part(spec, BundlePart.Kind.PACKAGES).map(OfflinePackages::new));
    }

    /** Empty where no file is named: then it is no source that an engine could be compared with. */
    private static Optional<InstallerFile> file(Entries spec, EngineSource source) {
        Entries written = Values.entriesOf(spec, source.word());
        Optional<String> url = Values.textOf(written, EngineSource.URL);
        return url.or(() -> Values.textOf(written, EngineSource.FILE))
                .map(location -> new InstallerFile(
                        location,
                        url.isPresent(),
                        Values.textOf(written, EngineSource.SHA256).orElse("")));
    }
}
