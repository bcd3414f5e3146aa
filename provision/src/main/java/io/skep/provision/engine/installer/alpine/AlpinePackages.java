package io.skep.provision.engine.installer.alpine;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.PackageVersion;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Installs the {@code docker} package from Alpine's community repository. The version is pinned in {@code
 * /etc/apk/world}, where apk lists the requested packages. The packages that contain the binaries are pinned too,
 * because {@code docker} accepts any version of them.
 */
public final class AlpinePackages
        implements EngineInstaller.WithBuildx, EngineInstaller.WithSystemUpgrade, EngineInstaller.Removable {

    /**
     * Matches a version in the output of {@code apk policy}, which lists the versions below the package name, each
     * followed by its repositories.
     */
    private static final Pattern VERSION = Pattern.compile("(?m)^ {2}(\\d\\S*):$");

    private static final List<String> PACKAGES = List.of("docker", "docker-engine", "docker-cli");

    @Override
    public boolean supports(HostFacts facts) {
        return facts.system().equals("alpine")
                && facts.init().equals("openrc")
                && facts.packageManager().equals("apk");
    }

    @Override
    public String source() {
        return "Alpine's own packages (community repository)";
    }

    @Override
    public Command checkDns() {
        return PackageScript.checkDns("/etc/apk/repositories");
    }

    /** Always updates the package indexes, because they are small. */
    @Override
    public Command prepare(HostFacts facts, boolean forceUpdate) {
        return PackageScript.of(PackageScript.waitForCloudInit(facts) + "apk --wait 600 update\n");
    }

    @Override
    public Command listVersions() {
        return Command.readOnly("apk", "policy", "docker");
    }

    @Override
    public List<String> parseVersions(String listing) {
        return VERSION.matcher(listing)
                .results()
                .map((MatchResult line) -> line.group(1))
                .distinct()
                .sorted(PackageVersion.NEWEST_FIRST)
                .toList();
    }

    /** Always installs an exact version, even if none was requested, because that is how apk holds a package. */
    @Override
    public Command install(Optional<String> version, String listing) {
        String versionSuffix = version.or(() -> parseVersions(listing).stream().findFirst())
                .map(selected -> "=" + selected)
                .orElse("");
        return PackageScript.of(PACKAGES.stream()
                .map(name -> name + versionSuffix)
                .collect(Collectors.joining(" ", "apk --wait 600 add ", "\n")));
    }

    @Override
    public Command installBuildx() {
        return PackageScript.of("apk --wait 600 --update-cache add docker-cli-buildx\n");
    }

    @Override
    public Command checkOrigin() {
        return Command.readOnly("apk", "info", "-e", "docker");
    }

    @Override
    public Command releaseHold() {
        return Command.mutating("sed", "-i", "-E", "s/^(" + String.join("|", PACKAGES) + ")=.*/\\1/", "/etc/apk/world");
    }

    @Override
    public Command uninstall() {
        return PackageScript.of("rc-update del docker default\n! apk info -e docker || apk --wait 600 del "
                + String.join(" ", PACKAGES) + "\n");
    }

    @Override
    public Command upgradeSystem(HostFacts facts) {
        return PackageScript.of(PackageScript.waitForCloudInit(facts) + "apk --wait 600 --update-cache upgrade\n");
    }
}
