package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.UploadedFile;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * An engine's packages with all that they need, Debian's and Ubuntu's or Docker's, for hosts without package sources. apt takes of them what a host
 * lacks and asks no server. They are known by the SHA-256 of the file they come in.
 *
 * @param packages the {@code .deb} files in one tar
 */
public record OfflinePackages(InstallerFile packages) implements EngineInstaller {

    /** Where all that were brought are. */
    public static final String ALL = OfflineRepository.ALL;

    /** The link to the folder that the engine came from. */
    private static final String CURRENT = ALL + "/current";

    private static final String VARIABLE = "APT_CONFIG";
    private static final String DOCKERS = "docker-ce";

    @Override
    public boolean fits(HostFacts facts) {
        return new DebianPackages().fits(facts);
    }

    @Override
    public String source() {
        return "the packages " + packages.location();
    }

    @Override
    public Optional<UploadedFile> brings() {
        return packages.brought(
                packed(), Command.reading("test", "-e", repository().settings()));
    }

    @Override
    public Command lost() {
        return Command.reading("true");
    }

    @Override
    public Command prepare(HostFacts facts, boolean anew) {
        return AptScript.of(
                InstallerFile.REFUSE + PackageScript.settled(facts) + repository().script(packages, packed()));
    }

    /** A file that is known by its sum is what it is. */
    @Override
    public boolean renewable() {
        return false;
    }

    /** Prints all that were ever brought, with the folder of each. */
    @Override
    public Command offer() {
        return Command.reading(
                        "apt-cache",
                        "madison",
                        "docker.io",
                        "docker-cli",
                        "containerd",
                        "runc",
                        DOCKERS,
                        "docker-ce-cli",
                        "containerd.io")
                .with(VARIABLE, repository().settings());
    }

    @Override
    public List<String> versions(String printed) {
        return former(in(folder(), printed));
    }

    @Override
    public List<String> former(String printed) {
        SortedMap<String, List<String>> all = AptMadison.versions(printed);
        return Stream.of(DOCKERS, "docker.io")
                .flatMap(engine -> all.getOrDefault(engine, List.of()).stream())
                .toList();
    }

    @Override
    public Set<EngineSource> replaces() {
        return Set.of(EngineSource.DISTRIBUTION, EngineSource.DOCKER);
    }

    @Override
    public Command install(Optional<String> version, String printed) {
        Optional<String> exact = version.or(() -> versions(printed).stream().findFirst());
        String folder = holding(exact.orElse(""), printed);
        String offered = in(folder, printed);
        Command installation = AptMadison.versions(offered).containsKey(DOCKERS)
                ? DockerPackages.installation(exact, offered)
                : new DebianPackages().install(exact, offered);
        return installation
                .with(VARIABLE, repository().settings())
                .and(Command.changing("ln", "-sfn", folder, CURRENT));
    }

    /** The folder that has a version: this one where it does, else one that was brought before. */
    private String holding(String version, String printed) {
        return versions(printed).contains(version)
                ? folder()
                : printed.lines()
                        .filter(line -> former(line).contains(version) && line.contains(ALL + "/"))
                        .map(line -> line.substring(line.indexOf(ALL + "/")).split(" ", 2)[0])
                        .findFirst()
                        .orElse(folder());
    }

    private static String in(String folder, String printed) {
        return printed.lines().filter(line -> line.contains(folder + " ")).reduce("", (all, line) -> all + line + "\n");
    }

    @Override
    public Command came() {
        return Command.reading("test", "-L", CURRENT);
    }

    @Override
    public Command current() {
        // The link outlives an engine that others replaced since, so what is installed must also be in the folder.
        return Command.reading("sh", "-c", """
            [ "$(readlink %1$s)" = %2$s ] || exit 1
            dpkg-query -W -f 'Version: ${Version} ${db:Status-Status}\\n' docker.io docker-ce 2> /dev/null |
              sed -n 's/ installed$//p' | grep -qxFf - %2$s/Packages
            """.formatted(CURRENT, folder()));
    }

    @Override
    public Command release() {
        return AptPackages.DISTRIBUTION.release().then(AptPackages.DOCKER.release());
    }

    private OfflineRepository repository() {
        return new OfflineRepository(folder());
    }

    private String folder() {
        return ALL + "/" + packages.sha256().substring(0, 16);
    }

    private String packed() {
        return "/var/lib/skep/archives/packages-" + packages.sha256().substring(0, 16) + ".tar";
    }

    @Override
    public Optional<Command> uninstall() {
        return Optional.of(AptPackages.EITHER.uninstall(ALL));
    }
}
