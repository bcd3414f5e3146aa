package io.skep.provision.engine.installer.arch;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Installs the {@code docker} package of Arch Linux. Arch provides one version at a time and cannot hold it, so the
 * next system upgrade also upgrades the engine. The install command prints a note about this.
 */
public final class ArchPackages
        implements EngineInstaller.Downloadable, EngineInstaller.WithBuildx, EngineInstaller.Removable {

    private static final Pattern VERSION = Pattern.compile("(?m)^Version +: (?:\\d+:)?(\\S+)$");

    /** Defines a pacman wrapper that retries while the database is locked, because pacman itself does not wait. */
    private static final String PACMAN_FUNCTION = """
            end=$(($(date +%s) + 600))
            said=$(mktemp)
            trap 'rm -f "$said"' EXIT
            pac() {
              until pacman --noconfirm --noprogressbar "$@" > "$said" 2>&1; do
                if grep -q 'unable to lock database' "$said" && [ "$(date +%s)" -lt "$end" ]; then
                  echo 'waiting for another program that uses pacman'
                  sleep 2
                else
                  cat "$said"
                  return 1
                fi
              done
              cat "$said"
            }
            """;

    @Override
    public boolean supports(HostFacts facts) {
        return facts.system().equals("arch")
                && facts.usesSystemd()
                && facts.packageManager().equals("pacman");
    }

    @Override
    public String source() {
        return "Arch's own packages, which provide only one version at a time";
    }

    @Override
    public Command checkDns() {
        return PackageScript.checkDns("/etc/pacman.d/mirrorlist");
    }

    /**
     * Updates the package indexes only when necessary. Installing a package that is newer than the rest of the system
     * is a partial upgrade, which Arch does not support.
     */
    @Override
    public Command prepare(HostFacts facts, boolean forceUpdate) {
        String skipIfSynced = forceUpdate ? "" : "ls /var/lib/pacman/sync/*.db > /dev/null 2>&1 && exit 0\n";
        return PackageScript.of(PackageScript.waitForCloudInit(facts) + skipIfSynced + PACMAN_FUNCTION + "pac -Sy\n");
    }

    @Override
    public Command listVersions() {
        return Command.readOnly("pacman", "-Si", "docker");
    }

    @Override
    public List<String> parseVersions(String listing) {
        return VERSION.matcher(listing)
                .results()
                .map((MatchResult line) -> line.group(1))
                .distinct()
                .toList();
    }

    @Override
    public Command install(Optional<String> version, String listing) {
        return PackageScript.of(PACMAN_FUNCTION
                + "pac -S --needed docker || exit 1\n"
                + "echo 'note: Arch holds no versions, so the next upgrade of the system brings another engine'\n");
    }

    @Override
    public Command download(Optional<String> version, String listing) {
        return PackageScript.of(PACMAN_FUNCTION + "pac -Sw --needed docker\n");
    }

    @Override
    public Command installBuildx() {
        return PackageScript.of(PACMAN_FUNCTION + "pac -S --needed docker-buildx\n");
    }

    @Override
    public Command checkOrigin() {
        return Command.readOnly("pacman", "-Q", "docker");
    }

    @Override
    public Command uninstall() {
        return PackageScript.of(PACMAN_FUNCTION + "! pacman -Q docker || pac -Rs docker\n");
    }
}
