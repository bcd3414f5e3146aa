package io.skep.provision.engine.installer.suse;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.InstalledRpms;
import io.skep.provision.engine.installer.PackageOffers;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.PackageVersion;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Installs the {@code docker} package on openSUSE, and on SUSE Linux Enterprise with the Containers module enabled. The
 * version is held with zypper locks.
 */
public final class SusePackages
        implements EngineInstaller.Downloadable,
                EngineInstaller.WithBuildx,
                EngineInstaller.WithRuntime,
                EngineInstaller.WithSystemUpgrade,
                EngineInstaller.Removable {

    private static final Set<String> SYSTEMS =
            Set.of("opensuse-leap", "opensuse-tumbleweed", "sles", "sled", "sles_sap");
    private static final String LOCKED_PACKAGES = "docker containerd runc";

    /**
     * Matches a row of {@code zypper search -s}. The columns are status, name, type, version, architecture and
     * repository.
     */
    private static final Pattern LINE =
            Pattern.compile("(?m)^[^|]*\\| (\\S+) +\\| package +\\| (\\S+) +\\|[^|]*\\|[^|]*$");

    /**
     * Defines a zypper wrapper that treats informational exit codes above 100 (restart recommended, repository skipped)
     * as success.
     */
    private static final String ZYPPER_FUNCTION = """
            zypp() {
              zypper --non-interactive "$@"
              status=$?
              case $status in 102|103|106) return 0 ;; *) return "$status" ;; esac
            }
            """;

    @Override
    public boolean supports(HostFacts facts) {
        return SYSTEMS.contains(facts.system())
                && facts.usesSystemd()
                && facts.packageManager().equals("zypper");
    }

    @Override
    public String source() {
        return "SUSE's own packages";
    }

    @Override
    public Command checkDns() {
        return PackageScript.checkDns("/etc/sysconfig/proxy /etc/zypp/repos.d/*.repo");
    }

    /** Keeps package indexes that zypper considers current, unless an update is forced. */
    @Override
    public Command prepare(HostFacts facts, boolean forceUpdate) {
        return PackageScript.of(PackageScript.waitForCloudInit(facts) + ZYPPER_FUNCTION + "zypp refresh"
                + (forceUpdate ? " --force" : "") + "\n");
    }

    @Override
    public Command listVersions() {
        return Command.readOnly(
                "zypper", "--non-interactive", "--quiet", "--no-refresh", "search", "-s", "--match-exact", "docker");
    }

    /** Returns versions in the engine's notation: package {@code 28.5.1_ce-2.1} contains engine {@code 28.5.1-ce}. */
    @Override
    public List<String> parseVersions(String listing) {
        return packageVersions(listing, "docker").stream()
                .map(SusePackages::toEngineVersion)
                .toList();
    }

    @Override
    public boolean satisfies(String requested, String version) {
        return EngineVersion.matchesPackage(toEngineVersion(requested), version);
    }

    @Override
    public Command install(Optional<String> version, String listing) {
        return PackageScript.of(ZYPPER_FUNCTION + "zypp --quiet removelock " + LOCKED_PACKAGES + " > /dev/null\n"
                + "zypp install --no-recommends --oldpackage docker" + versionSuffix(version, listing) + "\n"
                + "installed=$?\n"
                + "! rpm -q docker > /dev/null || zypp --quiet addlock " + LOCKED_PACKAGES + " || exit 1\n"
                + "exit \"$installed\"\n");
    }

    /**
     * Downloads the engine's package alone, because zypper cannot resolve its dependencies while it is locked. {@code
     * zypper download} exits with 0 even if it fails, so a second call asks for the file, which only XML output names.
     */
    @Override
    public Command download(Optional<String> version, String listing) {
        String spec = "docker" + versionSuffix(version, listing);
        return PackageScript.of(ZYPPER_FUNCTION + "zypp download " + spec + " || exit\n"
                + "zypp --xmlout download " + spec + " | grep \"<localfile path=\" > /dev/null && exit\n"
                + "echo \"zypper could not download " + spec + "\" >&2\n"
                + "exit 1\n");
    }

    private static String versionSuffix(Optional<String> version, String listing) {
        return version.flatMap(engineVersion -> packageVersions(listing, "docker").stream()
                        .filter(packageVersion ->
                                toEngineVersion(packageVersion).equals(engineVersion))
                        .findFirst())
                .map(packageVersion -> "=" + packageVersion)
                .orElse("");
    }

    @Override
    public Command installBuildx() {
        return PackageScript.of(ZYPPER_FUNCTION + "zypp install --no-recommends docker-buildx\n");
    }

    @Override
    public Command checkOrigin() {
        return Command.readOnly("rpm", "-q", "docker");
    }

    @Override
    public Command releaseHold() {
        return PackageScript.of(ZYPPER_FUNCTION + "zypp --quiet removelock " + LOCKED_PACKAGES + "\n");
    }

    @Override
    public Command listOffers() {
        return Command.readOnly(
                "sh",
                "-c",
                InstalledRpms.LIST_RUNTIME + "zypper --non-interactive --quiet --no-refresh search -s --match-exact "
                        + LOCKED_PACKAGES + "\n");
    }

    @Override
    public PackageOffers parseOffers(String listing) {
        Map<String, List<String>> versions = Map.of(
                "docker", parseVersions(listing),
                "containerd", packageVersions(listing, "containerd"),
                "runc", packageVersions(listing, "runc"));
        return InstalledRpms.offers(listing, versions, "docker", "containerd");
    }

    @Override
    public Command upgradeRuntime(String name, String version) {
        return PackageScript.of("set -- " + Command.quoteAll(List.of(name, version)) + "\n" + ZYPPER_FUNCTION + """
                locked=$(zypp --quiet locks | grep -w "$1")
                [ -z "$locked" ] || zypp --quiet removelock "$1" > /dev/null
                zypp install --no-recommends "$1=$2"
                installed=$?
                [ -z "$locked" ] || zypp --quiet addlock "$1" || exit 1
                exit "$installed"
                """);
    }

    private static List<String> packageVersions(String listing, String name) {
        return LINE.matcher(listing)
                .results()
                .filter(line -> line.group(1).equals(name))
                .map((MatchResult line) -> line.group(2))
                .distinct()
                .sorted(PackageVersion.NEWEST_FIRST)
                .toList();
    }

    private static String toEngineVersion(String version) {
        return version.replace('_', '-');
    }

    @Override
    public Command uninstall() {
        return PackageScript.of(ZYPPER_FUNCTION + "! rpm -q docker > /dev/null || zypp remove --clean-deps docker\n");
    }

    @Override
    public Command upgradeSystem(HostFacts facts) {
        return PackageScript.of(
                PackageScript.waitForCloudInit(facts) + ZYPPER_FUNCTION + "zypp refresh && zypp update\n");
    }
}
