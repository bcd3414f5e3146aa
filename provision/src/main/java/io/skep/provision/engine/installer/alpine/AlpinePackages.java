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
 * The package {@code docker} of Alpine, which is in its repository "community". It is held by its version in {@code /etc/apk/world}, where apk
 * notes what was asked for; and so are the packages that have its programs, since it may take any version of them.
 */
public final class AlpinePackages implements EngineInstaller {

    /** Of {@code apk policy}: below the package's name its versions, each followed by where it comes from. */
    private static final Pattern VERSION = Pattern.compile("(?m)^ {2}(\\d\\S*):$");

    private static final List<String> PACKAGES = List.of("docker", "docker-engine", "docker-cli");

    @Override
    public boolean fits(HostFacts facts) {
        return facts.system().equals("alpine")
                && facts.init().equals("openrc")
                && facts.packages().equals("apk");
    }

    @Override
    public String source() {
        return "Alpine's own packages (repository community)";
    }

    @Override
    public Command lost() {
        return PackageScript.lost("/etc/apk/repositories");
    }

    /** The lists are small and fetched each time. */
    @Override
    public Command prepare(HostFacts facts, boolean anew) {
        return PackageScript.of(PackageScript.settled(facts) + "apk --wait 600 update\n");
    }

    @Override
    public Command offer() {
        return Command.reading("apk", "policy", "docker");
    }

    @Override
    public List<String> versions(String printed) {
        return VERSION.matcher(printed)
                .results()
                .map((MatchResult line) -> line.group(1))
                .distinct()
                .sorted(PackageVersion.NEWEST_FIRST)
                .toList();
    }

    /** An exact version is a hold, so there is one even where none was asked for. */
    @Override
    public Command install(Optional<String> version, String printed) {
        String exact = version.or(() -> versions(printed).stream().findFirst())
                .map(each -> "=" + each)
                .orElse("");
        return PackageScript.of(PACKAGES.stream()
                .map(name -> name + exact)
                .collect(Collectors.joining(" ", "apk --wait 600 add ", "\n")));
    }

    @Override
    public Command came() {
        return Command.reading("apk", "info", "-e", "docker");
    }

    @Override
    public Command release() {
        return Command.changing("sed", "-i", "-E", "s/^(" + String.join("|", PACKAGES) + ")=.*/\\1/", "/etc/apk/world");
    }

    @Override
    public Optional<Command> uninstall() {
        return Optional.of(PackageScript.of("rc-update del docker default\n! apk info -e docker || apk --wait 600 del "
                + String.join(" ", PACKAGES) + "\n"));
    }

    @Override
    public Optional<Command> patch(HostFacts facts) {
        return Optional.of(PackageScript.of(PackageScript.settled(facts) + "apk --wait 600 --update-cache upgrade\n"));
    }
}
