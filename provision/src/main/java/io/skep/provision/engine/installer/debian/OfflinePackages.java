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
 * Installs the engine on hosts without package repositories, from a tar of the distribution's or Docker's packages and
 * all their dependencies. apt installs the packages that the host is missing and contacts no server. A set of packages
 * is identified by the SHA-256 of its tar.
 *
 * @param packages the tar of {@code .deb} files
 */
public record OfflinePackages(InstallerFile packages) implements EngineInstaller.FromFile, EngineInstaller.Removable {

    /** The directory on the host that contains all uploaded package sets. */
    public static final String PACKAGES_DIRECTORY = OfflineRepository.PACKAGES_DIRECTORY;

    /** The symlink to the directory that the installed engine came from. */
    private static final String CURRENT_LINK = PACKAGES_DIRECTORY + "/current";

    private static final String APT_CONFIG_VARIABLE = "APT_CONFIG";
    private static final String DOCKER_CE = "docker-ce";

    @Override
    public boolean supports(HostFacts facts) {
        return new DebianPackages().supports(facts);
    }

    @Override
    public String source() {
        return "the packages " + packages.location();
    }

    @Override
    public Optional<UploadedFile> requiredUpload() {
        return packages.upload(
                archivePath(), Command.readOnly("test", "-e", repository().aptConfigPath()));
    }

    @Override
    public Command prepare(HostFacts facts, boolean forceUpdate) {
        return AptScript.of(InstallerFile.REFUSE_FUNCTION
                + PackageScript.waitForCloudInit(facts)
                + repository().script(packages, archivePath()));
    }

    /** Lists every package that was ever uploaded, with its directory. */
    @Override
    public Command listVersions() {
        return Command.readOnly(
                        "apt-cache",
                        "madison",
                        "docker.io",
                        "docker-cli",
                        "containerd",
                        "runc",
                        DOCKER_CE,
                        "docker-ce-cli",
                        "containerd.io")
                .withEnv(APT_CONFIG_VARIABLE, repository().aptConfigPath());
    }

    @Override
    public List<String> parseVersions(String listing) {
        return rollbackVersions(filterByDirectory(packageDirectory(), listing));
    }

    @Override
    public List<String> rollbackVersions(String listing) {
        SortedMap<String, List<String>> versionsByPackage = AptMadison.parseVersions(listing);
        return Stream.of(DOCKER_CE, "docker.io")
                .flatMap(engine -> versionsByPackage.getOrDefault(engine, List.of()).stream())
                .toList();
    }

    @Override
    public Set<EngineSource> replaces() {
        return Set.of(EngineSource.DISTRIBUTION, EngineSource.DOCKER);
    }

    @Override
    public Command install(Optional<String> version, String listing) {
        Optional<String> exact =
                version.or(() -> parseVersions(listing).stream().findFirst());
        String directory = directoryContaining(exact.orElse(""), listing);
        String available = filterByDirectory(directory, listing);
        Command installation = AptMadison.parseVersions(available).containsKey(DOCKER_CE)
                ? DockerPackages.installCommand(exact, available)
                : new DebianPackages().install(exact, available);
        return installation
                .withEnv(APT_CONFIG_VARIABLE, repository().aptConfigPath())
                .and(Command.mutating("ln", "-sfn", directory, CURRENT_LINK));
    }

    /** Returns the directory that contains a version, preferring the current package set to earlier uploads. */
    private String directoryContaining(String version, String listing) {
        return parseVersions(listing).contains(version)
                ? packageDirectory()
                : listing.lines()
                        .filter(line ->
                                rollbackVersions(line).contains(version) && line.contains(PACKAGES_DIRECTORY + "/"))
                        .map(line -> line.substring(line.indexOf(PACKAGES_DIRECTORY + "/"))
                                .split(" ", 2)[0])
                        .findFirst()
                        .orElse(packageDirectory());
    }

    private static String filterByDirectory(String directory, String listing) {
        return listing.lines()
                .filter(line -> line.contains(directory + " "))
                .reduce("", (filtered, line) -> filtered + line + "\n");
    }

    @Override
    public Command checkOrigin() {
        return Command.readOnly("test", "-L", CURRENT_LINK);
    }

    @Override
    public Command checkUpToDate() {
        // The symlink remains if someone else replaces the engine, so also check that the installed version is in the
        // directory.
        return Command.readOnly("sh", "-c", """
            [ "$(readlink %1$s)" = %2$s ] || exit 1
            dpkg-query -W -f 'Version: ${Version} ${db:Status-Status}\\n' docker.io docker-ce 2> /dev/null |
              sed -n 's/ installed$//p' | grep -qxFf - %2$s/Packages
            """.formatted(CURRENT_LINK, packageDirectory()));
    }

    @Override
    public Command releaseHold() {
        return AptPackages.DISTRIBUTION.releaseHold().then(AptPackages.DOCKER.releaseHold());
    }

    private OfflineRepository repository() {
        return new OfflineRepository(packageDirectory());
    }

    private String packageDirectory() {
        return PACKAGES_DIRECTORY + "/" + packages.sha256().substring(0, 16);
    }

    private String archivePath() {
        return "/var/lib/skep/archives/packages-" + packages.sha256().substring(0, 16) + ".tar";
    }

    @Override
    public Command uninstall() {
        return AptPackages.EITHER.uninstall(PACKAGES_DIRECTORY);
    }
}
