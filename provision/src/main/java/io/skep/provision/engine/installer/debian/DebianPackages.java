package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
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
import java.util.stream.Stream;

/**
 * Installs the distribution's {@code docker.io} package, plus {@code docker-cli} if the CLI is packaged separately. The
 * packages come from the host's configured repositories and are verified with their keys.
 */
public final class DebianPackages
        implements EngineInstaller.Cacheable,
                EngineInstaller.WithRootlessExtras,
                EngineInstaller.WithBuildx,
                EngineInstaller.WithRuntime,
                EngineInstaller.WithSystemUpgrade,
                EngineInstaller.Removable {

    private static final String ENGINE_PACKAGE = "docker.io";
    private static final String CLI_PACKAGE = "docker-cli";
    private static final List<String> RUNTIME_PACKAGES = List.of("containerd", "runc");
    private static final Set<String> SYSTEMS = Set.of("debian", "ubuntu");

    /**
     * Checks DNS only if the packages must come from a server: there is no proxy, removable medium, mirror list, file
     * source or cached package.
     */
    private static final String DNS_CHECK_SCRIPT = """
            apt-config dump | grep -qiE '^Acquire::https?::(.*::)?Proxy' && exit 0
            [ -n "$http_proxy$https_proxy" ] && exit 0
            ls /var/cache/apt/archives/docker.io_*.deb > /dev/null 2>&1 && exit 0
            sites=$(apt-get indextargets --format '$(SITE)' 2> /dev/null | sort -u)
            servers=
            for site in $sites; do
              case $site in
                *\\[*) exit 0 ;;
                http://*|https://*)
                  server=${site#*://}
                  server=${server%%/*}
                  server=${server##*@}
                  servers="$servers ${server%%:*}" ;;
                *) exit 0 ;;
              esac
            done
            for server in $servers; do
              timeout 5 getent ahosts "$server" > /dev/null && exit 0
            done
            echo $servers
            """;

    @Override
    public boolean supports(HostFacts facts) {
        return isDebian(facts) && (facts.usesSystemd() || facts.usesInitScripts());
    }

    /** Returns whether the host can install packages for Debian or Ubuntu. */
    static boolean isDebian(HostFacts facts) {
        return SYSTEMS.contains(facts.system()) && facts.packageManager().equals("apt-get");
    }

    @Override
    public String source() {
        return "the distribution's own packages";
    }

    @Override
    public Set<EngineSource> replaces() {
        return Set.of(EngineSource.DOCKER);
    }

    @Override
    public Command checkDns() {
        return Command.readOnly("sh", "-c", DNS_CHECK_SCRIPT).withTimeout(Duration.ofSeconds(40));
    }

    /** Skips the update if the package indexes are less than a day old, unless it is forced. */
    @Override
    public Command prepare(HostFacts facts, boolean forceUpdate) {
        return AptScript.of(PackageScript.waitForCloudInit(facts)
                + (forceUpdate ? "" : AptScript.EXIT_IF_INDEXES_RECENT) + "apt update\n");
    }

    @Override
    public List<String> conflicts() {
        // apt removes Podman's docker command by itself.
        return Stream.concat(AptPackages.DISTRIBUTION.replaced().stream(), Stream.of("podman-docker"))
                .toList();
    }

    @Override
    public Command listVersions() {
        return Command.readOnly("apt-cache", "madison", ENGINE_PACKAGE, CLI_PACKAGE);
    }

    @Override
    public List<String> parseVersions(String listing) {
        return AptPackages.parseMadison(listing).getOrDefault(ENGINE_PACKAGE, List.of());
    }

    @Override
    public Command install(Optional<String> version, String listing) {
        return installCommand(version, listing).and(AptRepository.GIVE_BACK);
    }

    /** Returns the install command for these packages, independent of the repository that they come from. */
    static Command installCommand(Optional<String> version, String listing) {
        return AptPackages.DISTRIBUTION.install(packageSpecs(version, listing));
    }

    @Override
    public Command download(Optional<String> version, String listing) {
        return AptPackages.download(packageSpecs(version, listing));
    }

    @Override
    public Command listDownloads(Optional<String> version, String listing) {
        return AptPackages.listDownloads(packageSpecs(version, listing));
    }

    private static List<String> packageSpecs(Optional<String> version, String listing) {
        SortedMap<String, List<String>> available = AptPackages.parseMadison(listing);
        List<String> specs = new ArrayList<>();
        specs.add(ENGINE_PACKAGE + version.map(exact -> "=" + exact).orElse(""));
        if (available.containsKey(CLI_PACKAGE)) {
            specs.add(CLI_PACKAGE
                    + version.filter(exact -> available.get(CLI_PACKAGE).contains(exact))
                            .map(exact -> "=" + exact)
                            .orElse(""));
        }
        // Only the listing of OfflinePackages includes the runtime packages. Pin their versions, because two bundles
        // may differ only in these.
        for (String name : RUNTIME_PACKAGES) {
            available.getOrDefault(name, List.of()).stream()
                    .findFirst()
                    .ifPresent(newest -> specs.add(name + "=" + newest));
        }
        specs.addAll(List.of("iptables", "ca-certificates"));
        return specs;
    }

    @Override
    public Command listOffers() {
        return AptPolicy.COMMAND;
    }

    @Override
    public PackageOffers parseOffers(String listing) {
        return AptPolicy.parse(listing, ENGINE_PACKAGE, "containerd");
    }

    @Override
    public Command upgradeRuntime(String name, String version) {
        return AptPackages.upgradeRuntime(name, version);
    }

    @Override
    public Command installRootlessExtras() {
        return AptPackages.installRootlessExtras("rootlesskit");
    }

    @Override
    public Command installBuildx() {
        return AptPackages.installPlugin("docker-buildx");
    }

    @Override
    public Command checkOrigin() {
        return AptPackages.checkInstalled(ENGINE_PACKAGE);
    }

    @Override
    public Command releaseHold() {
        return AptPackages.DISTRIBUTION.releaseHold();
    }

    @Override
    public Command uninstall() {
        return AptPackages.DISTRIBUTION.uninstall();
    }

    @Override
    public Command upgradeSystem(HostFacts facts) {
        return AptPackages.EITHER.upgradeOthers(facts);
    }
}
