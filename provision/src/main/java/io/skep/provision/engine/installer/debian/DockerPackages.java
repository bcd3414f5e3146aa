package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageOffers;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.facts.HostFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Installs Docker's own packages for Debian and Ubuntu: {@code docker-ce}, {@code docker-ce-cli} and {@code
 * containerd.io}. They replace the distribution's packages in a single apt run, so a failed download leaves the
 * existing engine untouched. Images, containers and volumes are kept.
 *
 * @param docker the repository as configured in the topology
 * @param repository the corresponding apt source
 */
public record DockerPackages(DockerRepository docker, AptRepository repository)
        implements EngineInstaller.Cacheable,
                EngineInstaller.WithRootlessExtras,
                EngineInstaller.WithBuildx,
                EngineInstaller.WithRuntime,
                EngineInstaller.Removable {

    private static final String ENGINE_PACKAGE = "docker-ce";
    private static final String CLI_PACKAGE = "docker-ce-cli";
    private static final String CONTAINERD_PACKAGE = "containerd.io";

    /** Creates the installer for a host. */
    public DockerPackages(DockerRepository docker, HostFacts facts) {
        this(docker, AptRepository.of(docker, facts));
    }

    @Override
    public boolean supports(HostFacts facts) {
        return DebianPackages.isDebian(facts) && facts.usesSystemd();
    }

    @Override
    public String source() {
        return docker.description();
    }

    @Override
    public Set<EngineSource> replaces() {
        return Set.of(EngineSource.DISTRIBUTION);
    }

    @Override
    public Command checkDns() {
        return Command.readOnly("sh", "-c", AptRepository.dnsCheck(repository.url()))
                .withTimeout(Duration.ofSeconds(40));
    }

    @Override
    public Command prepare(HostFacts facts, boolean forceUpdate) {
        return AptScript.of(PackageScript.waitForCloudInit(facts) + repository.prepareScript(forceUpdate));
    }

    @Override
    public List<String> conflicts() {
        return AptPackages.DOCKER.replaced();
    }

    @Override
    public Command listVersions() {
        return Command.readOnly("apt-cache", "madison", ENGINE_PACKAGE, CLI_PACKAGE, CONTAINERD_PACKAGE);
    }

    @Override
    public List<String> parseVersions(String listing) {
        return AptPackages.parseMadison(repository.ownLines(listing)).getOrDefault(ENGINE_PACKAGE, List.of());
    }

    /**
     * Installs exact versions: the CLI and any rootless extras match the engine. containerd always
     * gets its newest version, even with an old engine, because its package also contains runc and
     * so carries runc's fixes.
     */
    @Override
    public Command install(Optional<String> version, String listing) {
        return installCommand(version, repository.ownLines(listing)).and(AptPackages.MATCH_ROOTLESS_EXTRAS);
    }

    /** Returns the install command for these packages, independent of the repository that they come from. */
    static Command installCommand(Optional<String> version, String listing) {
        return AptPackages.DOCKER.install(packageSpecs(version, listing));
    }

    @Override
    public Command download(Optional<String> version, String listing) {
        return AptPackages.download(packageSpecs(version, repository.ownLines(listing)));
    }

    @Override
    public Command listDownloads(Optional<String> version, String listing) {
        return AptPackages.listDownloads(packageSpecs(version, repository.ownLines(listing)));
    }

    private static List<String> packageSpecs(Optional<String> version, String listing) {
        SortedMap<String, List<String>> available = AptPackages.parseMadison(listing);
        Optional<String> engine = version.or(
                () -> available.getOrDefault(ENGINE_PACKAGE, List.of()).stream().findFirst());
        List<String> specs = new ArrayList<>();
        specs.add(withVersion(ENGINE_PACKAGE, engine));
        specs.add(withVersion(CLI_PACKAGE, engine.filter(available.getOrDefault(CLI_PACKAGE, List.of())::contains)));
        specs.add(withVersion(
                CONTAINERD_PACKAGE,
                available.getOrDefault(CONTAINERD_PACKAGE, List.of()).stream().findFirst()));
        return specs;
    }

    private static String withVersion(String name, Optional<String> version) {
        return name + version.map(text -> "=" + text).orElse("");
    }

    @Override
    public Command listOffers() {
        return AptPolicy.COMMAND;
    }

    @Override
    public PackageOffers parseOffers(String listing) {
        return AptPolicy.parse(listing, ENGINE_PACKAGE, CONTAINERD_PACKAGE);
    }

    @Override
    public Command upgradeRuntime(String name, String version) {
        return AptPackages.upgradeRuntime(name, version);
    }

    @Override
    public Command installRootlessExtras() {
        return AptPackages.installRootlessExtras("docker-ce-rootless-extras").and(AptPackages.MATCH_ROOTLESS_EXTRAS);
    }

    @Override
    public Command installBuildx() {
        return AptPackages.installPlugin("docker-buildx-plugin");
    }

    @Override
    public Command checkOrigin() {
        return AptPackages.checkInstalled(ENGINE_PACKAGE);
    }

    @Override
    public Command releaseHold() {
        return AptPackages.DOCKER.releaseHold();
    }

    @Override
    public Command uninstall() {
        return AptPackages.DOCKER.uninstall();
    }
}
