package io.skep.provision.engine.installer.suse;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.PackageVersion;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The package {@code docker} of openSUSE, and of SUSE Linux Enterprise where its module for containers is switched on. Held by zypper's locks. */
public final class SusePackages implements EngineInstaller {

    private static final Set<String> SYSTEMS =
            Set.of("opensuse-leap", "opensuse-tumbleweed", "sles", "sled", "sles_sap");
    private static final String KEPT = "docker containerd runc";

    /** Of {@code search -s}: the columns are status, name, type, version, architecture and repository. */
    private static final Pattern LINE =
            Pattern.compile("(?m)^[^|]*\\| docker +\\| package +\\| (\\S+) +\\|[^|]*\\|[^|]*$");

    /** Above 100 are the exit statuses that tell of something and of no failure: a restart is advised, a repository was left out. */
    private static final String ZYPPER = """
            export ZYPP_LOCK_TIMEOUT=600
            zypp() {
              zypper --non-interactive "$@"
              status=$?
              case $status in 102|103|106) return 0 ;; *) return "$status" ;; esac
            }
            """;

    @Override
    public boolean fits(HostFacts facts) {
        return SYSTEMS.contains(facts.system())
                && facts.systemd()
                && facts.packages().equals("zypper");
    }

    @Override
    public String source() {
        return "SUSE's own packages";
    }

    @Override
    public Command lost() {
        return PackageScript.lost("/etc/sysconfig/proxy /etc/zypp/repos.d/*.repo");
    }

    /** Lists that zypper takes for fresh are taken as they are. */
    @Override
    public Command prepare(HostFacts facts, boolean anew) {
        return PackageScript.of(
                PackageScript.settled(facts) + ZYPPER + "zypp refresh" + (anew ? " --force" : "") + "\n");
    }

    @Override
    public Command offer() {
        return Command.reading(
                "zypper", "--non-interactive", "--quiet", "--no-refresh", "search", "-s", "--match-exact", "docker");
    }

    /** What the engine calls {@code 28.5.1-ce}, its package calls {@code 28.5.1_ce-2.1}. */
    @Override
    public List<String> versions(String printed) {
        return offered(printed).stream().map(SusePackages::plain).toList();
    }

    @Override
    public boolean fits(String wanted, String version) {
        return EngineVersion.packaged(plain(wanted), version);
    }

    @Override
    public Command install(Optional<String> version, String printed) {
        String exact = version.flatMap(plain -> offered(printed).stream()
                        .filter(each -> plain(each).equals(plain))
                        .findFirst())
                .map(each -> "=" + each)
                .orElse("");
        return PackageScript.of(ZYPPER + "zypp --quiet removelock " + KEPT + " > /dev/null\n"
                + "zypp install --no-recommends --oldpackage docker" + exact + "\n"
                + "installed=$?\n"
                + "! rpm -q docker > /dev/null || zypp --quiet addlock " + KEPT + " || exit 1\n"
                + "exit \"$installed\"\n");
    }

    @Override
    public Command came() {
        return Command.reading("rpm", "-q", "docker");
    }

    @Override
    public Command release() {
        return Command.changing("sh", "-c", ZYPPER + "zypp --quiet removelock " + KEPT + "\n");
    }

    private static List<String> offered(String printed) {
        return LINE.matcher(printed)
                .results()
                .map((MatchResult line) -> line.group(1))
                .distinct()
                .sorted(PackageVersion.NEWEST_FIRST)
                .toList();
    }

    private static String plain(String version) {
        return version.replace('_', '-');
    }

    @Override
    public Optional<Command> uninstall() {
        return Optional.of(
                PackageScript.of(ZYPPER + "! rpm -q docker > /dev/null || zypp remove --clean-deps docker\n"));
    }

    @Override
    public Optional<Command> patch(HostFacts facts) {
        return Optional.of(PackageScript.of(PackageScript.settled(facts) + ZYPPER + "zypp refresh && zypp update\n"));
    }
}
