package io.skep.provision.engine.installer.registry;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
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
    public static Optional<EngineInstaller> find(HostFacts facts, EngineSpec spec) {
        return find(facts, spec, spec.sourceOrDefault());
    }

    /** Returns the installer that the spec would have with another source. */
    public static Optional<EngineInstaller> find(HostFacts facts, EngineSpec spec, EngineSource source) {
        Optional<? extends EngineInstaller> installer = switch (source) {
            case DISTRIBUTION -> Installers.find(facts);
            case DOCKER -> dockerInstaller(facts, DockerRepository.of(spec));
            case ARCHIVE -> installerFile(spec.archive()).map(BinaryArchive::new);
            case BUNDLE -> bundleInstaller(spec.bundled());
            case SCRIPT ->
                installerFile(spec.script())
                        .map(script ->
                                new InstallScript(script, spec.version().known().orElse("")));
            case NONE -> Optional.empty();
        };
        return installer.filter(candidate -> candidate.supports(facts)).map(EngineInstaller.class::cast);
    }

    /**
     * Returns the installer for the spec's source.
     *
     * @throws UserError if no installer supports the host
     */
    public static EngineInstaller require(String host, HostFacts facts, EngineSpec spec) {
        return find(facts, spec)
                .orElseThrow(() -> new UserError(host + ": " + unsupportedReason(facts, spec)
                        + ". Install Docker Engine on the host manually, and skep will configure it"));
    }

    /** Returns whether the engine would come from Docker's RPMs, which some systems get by default. */
    public static boolean getsDockersRpms(HostFacts facts, EngineSpec spec) {
        boolean fromPackages =
                Set.of(EngineSource.DISTRIBUTION, EngineSource.DOCKER).contains(spec.sourceOrDefault());
        return fromPackages && find(facts, spec).orElse(null) instanceof RpmPackages rpms && rpms.isDockers();
    }

    /** Returns a message that explains why no installer supports the host. */
    public static String unsupportedReason(HostFacts facts, EngineSpec spec) {
        String host =
                "; this host runs " + facts.displayName() + (facts.init().isEmpty() ? "" : " with " + facts.init());
        return switch (spec.sourceOrDefault()) {
            case DISTRIBUTION -> Installers.unsupportedReason(facts);
            case DOCKER ->
                "Docker's own packages require Debian, Ubuntu, Fedora, or RHEL or a derivative, with systemd" + host;
            case ARCHIVE, SCRIPT ->
                "installing Docker Engine from an archive or a script requires Linux with systemd" + host;
            case BUNDLE ->
                "the engine in the bundle is for "
                        + (spec.bundled().packages().isPresent() ? "Debian and Ubuntu" : "Linux with systemd")
                        + host;
            case NONE ->
                "source = \"none\" prevents skep from installing Docker Engine"
                        + spec.version().known().map(version -> " " + version).orElse("");
        };
    }

    /**
     * Returns the first source that recognizes the installed engine, trying the spec's source first. Returns empty if
     * the engine was installed some other way.
     */
    public static Optional<EngineSource> detectOrigin(ReadOnlyConnection host, HostFacts facts, EngineSpec spec)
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
    public static List<EngineInstaller> candidates(HostFacts facts, EngineSpec spec) {
        return sourcesByPriority(spec).stream()
                .flatMap(source -> find(facts, spec, source).stream())
                .toList();
    }

    private static Set<EngineSource> sourcesByPriority(EngineSpec spec) {
        Set<EngineSource> order = new LinkedHashSet<>(List.of(spec.sourceOrDefault()));
        order.addAll(Arrays.asList(EngineSource.values()));
        return order;
    }

    private static Optional<EngineInstaller> dockerInstaller(HostFacts facts, DockerRepository docker) {
        return Stream.concat(
                        Stream.of(new DockerPackages(docker, facts)), RpmPackages.dockerInstallers(docker).stream())
                .filter(installer -> installer.supports(facts))
                .findFirst();
    }

    private static Optional<EngineInstaller> bundleInstaller(EngineSpec.BundleBlock bundle) {
        return bundle.archive()
                .<EngineInstaller>map(name -> new BinaryArchive(BundledEngine.enginePart(bundle, name)))
                .or(() -> bundle.packages().map(name -> new OfflinePackages(BundledEngine.enginePart(bundle, name))));
    }

    /**
     * Returns the archive or script that the spec configures for a source, or empty if it configures none. Without that
     * file the source has no installer, so {@link #detectOrigin} skips it.
     */
    private static Optional<InstallerFile> installerFile(EngineSpec.SourceFile block) {
        return block.url()
                .known()
                .or(block.file()::known)
                .map(location -> new InstallerFile(
                        location,
                        block.url().known().isPresent(),
                        block.sha256().known().orElse("")));
    }
}
