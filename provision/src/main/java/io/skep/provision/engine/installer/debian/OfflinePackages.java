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
        SortedMap<String, List<String>> versionsByPackage = AptPackages.parseMadison(listing);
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
        Command installation = AptPackages.parseMadison(available).containsKey(DOCKER_CE)
                ? DockerPackages.installCommand(exact, available)
                : DebianPackages.installCommand(exact, available);
        return installation
                .withEnv(APT_CONFIG_VARIABLE, repository().aptConfigPath())
                .and(AptRepository.GIVE_BACK)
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
        return PACKAGES_DIRECTORY + "/" + packages.shortChecksum();
    }

    private String archivePath() {
        return "/var/lib/skep/archives/packages-" + packages.shortChecksum() + ".tar";
    }

    @Override
    public Command uninstall() {
        return AptPackages.EITHER.uninstall(PACKAGES_DIRECTORY);
    }

    /**
     * A local apt repository built on a host from uploaded packages, in the layout that dpkg-scanpackages produces. apt
     * uses it instead of all other sources; see "Directories" in apt.conf(5), and sources.list(5). Earlier uploads stay
     * available for rollbacks.
     *
     * @param directory the directory that contains the packages
     */
    private record OfflineRepository(String directory) {

        /** The parent of all package directories, each of which is named with 16 hex digits. */
        static final String PACKAGES_DIRECTORY = "/var/lib/skep/packages";

        /** Returns the path of the file that, when set as {@code APT_CONFIG}, restricts apt to this repository. */
        String aptConfigPath() {
            return directory + "/apt.conf";
        }

        /**
         * Returns a script fragment that builds the repository from the uploaded packages. The directory is moved into
         * place only when it is complete, because a partial one (after a full disk, for example) would never be rebuilt.
         * The release date is fixed in the past, because apt rejects indexes from the future and the clocks of offline
         * hosts are sometimes set back.
         */
        String script(InstallerFile packages, String archivePath) {
            return """
                umask 022
                all=%1$s
                folder=%2$s
                if [ ! -e "$folder/apt.conf" ]; then
                %3$s
                  rm -rf "$folder" "$folder.new"
                  mkdir -p "$folder.new" "$all/lists/partial"
                  tar -xf "$packed" -C "$folder.new" --no-same-owner || refuse 'the packages cannot be unpacked'
                  set -e
                  cd "$folder.new"
                  for package in *.deb; do
                    fields=$(dpkg-deb -f "$package") || refuse "$package is no package"
                    sum=$(sha256sum < "$package" | cut -d ' ' -f 1)
                    printf '%%s\\nFilename: ./%%s\\nSize: %%s\\nSHA256: %%s\\n\\n' "$fields" "$package" "$(stat -c %%s "$package")" "$sum" >> Packages
                  done
                  sum=$(sha256sum < Packages | cut -d ' ' -f 1)
                  printf 'Date: Sat, 01 Jan 2000 00:00:00 +0000\\nSHA256:\\n %%s %%s Packages\\n' "$sum" "$(stat -c %%s Packages)" > Release
                  cat > apt.conf <<END
                Dir::Etc::sourcelist "$all/sources.list";
                Dir::Etc::sourceparts "-";
                Dir::State::lists "$all/lists/";
                Dir::Cache::pkgcache "";
                Dir::Cache::srcpkgcache "";
                APT::Sandbox::User "root";
                Acquire::Check-Valid-Until "false";
                END
                  cd /
                  mv "$folder.new" "$folder"
                  rm -f "$packed"
                  set +e
                fi
                for each in "$all"/????????????????; do echo "deb [trusted=yes] file:$each ./"; done > "$all/sources.list"
                export APT_CONFIG="$folder/apt.conf"
                apt update
                """.formatted(PACKAGES_DIRECTORY, directory, packages.fetchAndVerifyScript(archivePath));
        }
    }
}
