package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.EngineInstaller;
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
 * The packages {@code docker.io} and, where the system has the program for people apart, {@code docker-cli}. They come from the archives the
 * host is set up with and are verified by their keys.
 */
public final class DebianPackages implements EngineInstaller {

    private static final String ENGINE = "docker.io";
    private static final String PROGRAM = "docker-cli";
    private static final List<String> BENEATH = List.of("containerd", "runc");
    private static final Set<String> SYSTEMS = Set.of("debian", "ubuntu");

    /** Names are asked for only where nothing but a server can have the packages: no proxy, medium, mirror or file, and nothing fetched before. */
    private static final String LOST = """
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
    public boolean fits(HostFacts facts) {
        return isDebian(facts) && (facts.systemd() || facts.scripted());
    }

    /** Whether packages for Debian and Ubuntu can be installed there. */
    static boolean isDebian(HostFacts facts) {
        return SYSTEMS.contains(facts.system()) && facts.packages().equals("apt-get");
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
    public Command lost() {
        return Command.reading("sh", "-c", LOST).within(Duration.ofSeconds(40));
    }

    /** Lists that are younger than a day are taken as they are. */
    @Override
    public Command prepare(HostFacts facts, boolean anew) {
        return AptScript.of(PackageScript.settled(facts) + (anew ? "" : AptScript.YOUNG) + "apt update\n");
    }

    @Override
    public Command offer() {
        return Command.reading("apt-cache", "madison", ENGINE, PROGRAM);
    }

    @Override
    public List<String> versions(String printed) {
        return AptMadison.versions(printed).getOrDefault(ENGINE, List.of());
    }

    @Override
    public Command install(Optional<String> version, String printed) {
        return AptPackages.DISTRIBUTION.install(packages(version, printed));
    }

    @Override
    public Optional<Command> download(Optional<String> version, String printed) {
        return Optional.of(AptPackages.download(packages(version, printed)));
    }

    private static List<String> packages(Optional<String> version, String printed) {
        SortedMap<String, List<String>> offered = AptMadison.versions(printed);
        List<String> words = new ArrayList<>();
        words.add(ENGINE + version.map(exact -> "=" + exact).orElse(""));
        if (offered.containsKey(PROGRAM)) {
            words.add(PROGRAM
                    + version.filter(exact -> offered.get(PROGRAM).contains(exact))
                            .map(exact -> "=" + exact)
                            .orElse(""));
        }
        // Offered only with packages that were brought: another bundle may differ in these alone.
        for (String name : BENEATH) {
            offered.getOrDefault(name, List.of()).stream()
                    .findFirst()
                    .ifPresent(newest -> words.add(name + "=" + newest));
        }
        words.addAll(List.of("iptables", "ca-certificates"));
        return words;
    }

    @Override
    public Optional<Command> rootless() {
        return Optional.of(AptPackages.rootless("rootlesskit"));
    }

    @Override
    public Command came() {
        return AptPackages.there(ENGINE);
    }

    @Override
    public Command release() {
        return AptPackages.DISTRIBUTION.release();
    }

    @Override
    public Optional<Command> uninstall() {
        return Optional.of(AptPackages.DISTRIBUTION.uninstall());
    }

    @Override
    public Optional<Command> patch(HostFacts facts) {
        return Optional.of(AptPackages.EITHER.upgradeOthers(facts));
    }
}
