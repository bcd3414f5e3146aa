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
 * The package {@code docker} of Arch Linux, of which there is one version at a time and none can be held: the next upgrade of the system brings
 * the next engine. That is said when it is installed.
 */
public final class ArchPackages implements EngineInstaller {

    private static final Pattern VERSION = Pattern.compile("(?m)^Version +: (?:\\d+:)?(\\S+)$");

    /** pacman does not wait for others that install. */
    private static final String PACMAN = """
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
    public boolean fits(HostFacts facts) {
        return facts.system().equals("arch")
                && facts.systemd()
                && facts.packages().equals("pacman");
    }

    @Override
    public String source() {
        return "Arch's own packages, which keep one version at a time";
    }

    @Override
    public Command lost() {
        return PackageScript.lost("/etc/pacman.d/mirrorlist");
    }

    /** Lists are not renewed without need: a package that is newer than the rest of the system is a partial upgrade, which Arch does not support. */
    @Override
    public Command prepare(HostFacts facts, boolean anew) {
        String there = anew ? "" : "ls /var/lib/pacman/sync/*.db > /dev/null 2>&1 && exit 0\n";
        return PackageScript.of(PackageScript.settled(facts) + there + PACMAN + "pac -Sy\n");
    }

    @Override
    public Command offer() {
        return Command.reading("pacman", "-Si", "docker");
    }

    @Override
    public List<String> versions(String printed) {
        return VERSION.matcher(printed)
                .results()
                .map((MatchResult line) -> line.group(1))
                .distinct()
                .toList();
    }

    @Override
    public Command install(Optional<String> version, String printed) {
        return PackageScript.of(PACMAN
                + "pac -S --needed docker || exit 1\n"
                + "echo 'note: Arch holds no versions, so the next upgrade of the system brings another engine'\n");
    }

    @Override
    public Command came() {
        return Command.reading("pacman", "-Q", "docker");
    }

    /** Nothing is held. */
    @Override
    public Command release() {
        return Command.changing("true");
    }

    @Override
    public Optional<Command> uninstall() {
        return Optional.of(PackageScript.of(PACMAN + "! pacman -Q docker || pac -Rs docker\n"));
    }
}
