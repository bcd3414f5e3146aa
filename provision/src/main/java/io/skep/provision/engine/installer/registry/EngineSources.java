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

/** Selects the installer for the source in an engine's spec, and detects which source an installed engine came from. */
public final class EngineSources {

    private EngineSources() {}

    /**
     * Returns the installer for the spec's source, or empty if it does not support the host. The default source is the
     * distribution's packages.
     */
    public static Optional<EngineInstaller> find(HostFacts facts, Entries spec) {
        return find(facts, spec, configuredSource(spec));
    }

    private static Optional<EngineInstaller> find(HostFacts facts, Entries spec, EngineSource source) {
        return switch (source) {
            case DISTRIBUTION -> Installers.find(facts);
            case DOCKER -> dockerInstaller(facts, DockerRepository.of(spec));
            case ARCHIVE ->
                installerFile(spec, source)
                        .<EngineInstaller>map(BinaryArchive::new)
                        .filter(installer -> installer.matches(facts));
            case BUNDLE -> bundleInstaller(spec).filter(installer -> installer.matches(facts));
            case SCRIPT ->
                installerFile(spec, source)
                        .<EngineInstaller>map(script -> new InstallScript(
                                script, Values.textOf(spec, EngineSpec.VERSION).orElse("")))
                        .filter(installer -> installer.matches(facts));
            case NONE -> Optional.empty();
        };
    }

    /**
     * Returns the installer for the spec's source.
     *
     * @throws UserError if no installer supports the host
     */
    public static EngineInstaller require(String host, HostFacts facts, Entries spec) {
        return find(facts, spec)
                .orElseThrow(() -> new UserError(host + ": " + unsupportedReason(facts, spec)
                        + ". Install Docker Engine on the host manually, and skep will configure it"));
    }

    /** Returns a message that explains why no installer supports the host. */
    public static String unsupportedReason(HostFacts facts, Entries spec) {
        return switch (configuredSource(spec)) {
            case DISTRIBUTION -> Installers.unsupportedReason(facts);
            case DOCKER ->
                "Docker's own packages require Debian, Ubuntu, Fedora, or RHEL or a derivative, with systemd; this host runs "
                        + facts.displayName() + (facts.init().isEmpty() ? "" : " with " + facts.init());
            case ARCHIVE, SCRIPT ->
                "installing Docker Engine from an archive or a script requires Linux with systemd; this host runs "
                        + facts.displayName() + (facts.init().isEmpty() ? "" : " with " + facts.init());
            case BUNDLE ->
                "the engine in the bundle is for "
                        + (BundledEngine.enginePart(spec, BundlePart.PartKind.PACKAGES)
                                        .isPresent()
                                ? "Debian and Ubuntu"
                                : "Linux with systemd")
                        + "; this host runs " + facts.displayName()
                        + (facts.init().isEmpty() ? "" : " with " + facts.init());
            case NONE ->
                "source = \"none\" prevents skep from installing Docker Engine"
                        + Values.textOf(spec, EngineSpec.VERSION)
                                .map(version -> " " + version)
                                .orElse("");
        };
    }

    /**
     * Returns the first source that recognizes the installed engine, trying the spec's source first. Returns empty if
     * the engine was installed some other way.
     */
    public static Optional<EngineSource> detectOrigin(ReadOnlyConnection host, HostFacts facts, Entries spec)
            throws RemoteException, InterruptedException {
        for (EngineSource source : sourcesByPriority(spec)) {
            Optional<EngineInstaller> installer = find(facts, spec, source);
            if (installer.isPresent()
                    && host.query(installer.get().checkOrigin()).isSuccess()) {
                return Optional.of(source);
            }
        }
        return Optional.empty();
    }

    /** Returns every installer that supports the host, starting with the one for the spec's source. */
    public static List<EngineInstaller> candidates(HostFacts facts, Entries spec) {
        return sourcesByPriority(spec).stream()
                .flatMap(source -> find(facts, spec, source).stream())
                .toList();
    }

    private static Set<EngineSource> sourcesByPriority(Entries spec) {
        Set<EngineSource> order = new LinkedHashSet<>(List.of(configuredSource(spec)));
        order.addAll(Arrays.asList(EngineSource.values()));
        return order;
    }

    private static EngineSource configuredSource(Entries spec) {
        return EngineSource.of(spec).orElse(EngineSource.DISTRIBUTION);
    }

    private static Optional<EngineInstaller> dockerInstaller(HostFacts facts, DockerRepository docker) {
        return Stream.concat(
                        Stream.of(new DockerPackages(docker, facts)), RpmPackages.dockerInstallers(docker).stream())
                .filter(installer -> installer.matches(facts))
                .findFirst();
    }

    private static Optional<EngineInstaller> bundleInstaller(Entries spec) {
        return BundledEngine.enginePart(spec, BundlePart.PartKind.ARCHIVE)
                .<EngineInstaller>map(BinaryArchive::new)
                .or(() -> BundledEngine.enginePart(spec, BundlePart.PartKind.PACKAGES)
                        .map(OfflinePackages::new));
    }

    /**
     * Returns the archive or script that the spec configures for a source, or empty if it configures none. Without that
     * file the source has no installer, so {@link #detectOrigin} skips it.
     */
    private static Optional<InstallerFile> installerFile(Entries spec, EngineSource source) {
        Entries configured = Values.entriesOf(spec, source.keyword());
        Optional<String> url = Values.textOf(configured, EngineSource.URL);
        return url.or(() -> Values.textOf(configured, EngineSource.FILE))
                .map(location -> new InstallerFile(
                        location,
                        url.isPresent(),
                        Values.textOf(configured, EngineSource.SHA256).orElse("")));
    }
}
