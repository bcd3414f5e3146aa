package io.skep.provision.engine.installer.rpm;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Scripts;
import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.InstalledRpms;
import io.skep.provision.engine.installer.PackageOffers;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.PackageVersion;
import io.skep.provision.facts.HostFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Installs the engine with dnf or yum, both of which wait for concurrent package operations. The version is held with
 * the versionlock plugin, which is installed if it is missing.
 *
 * @param source a description of the package source for messages
 * @param systems the supported os-release(5) IDs
 * @param enginePackage the name of the engine package
 * @param cliPackage the name of the CLI package, used if the system packages the CLI separately
 * @param repository the repository to add first; empty if the system's own repositories have the engine
 */
public record RpmPackages(
        String source, Set<String> systems, String enginePackage, String cliPackage, Optional<RpmRepository> repository)
        implements EngineInstaller.Downloadable,
                EngineInstaller.WithBuildx,
                EngineInstaller.WithRuntime,
                EngineInstaller.WithSystemUpgrade,
                EngineInstaller.Removable {
    private static final Pattern LIST_LINE = Pattern.compile("(\\S+)\\.[^.\\s]+\\s+(?:\\d+:)?(\\d\\S*)\\s+\\S+\\s*");

    private static final String FIND_PACKAGE_MANAGER = "tool=$(command -v dnf || command -v yum) || exit 1\n";

    /**
     * Makes dnf use the latest release of Amazon Linux 2023. By default, an image of that system is
     * locked to the repository snapshot of its build date, which never gets updates. If the host's
     * administrator has set a {@code releasever}, the script leaves it in effect.
     */
    private static final String UNLOCK_RELEASE = """
            if grep -qE '^VERSION_ID="?20[0-9]{2}' /etc/os-release; then
              if release=$(cat /etc/dnf/vars/releasever /etc/yum/vars/releasever 2> /dev/null | grep -m 1 .); then
                [ "$release" = latest ] || echo "note: the host's releasever file keeps its packages at release $release"
              else
                latest_dnf() { dnf --releasever=latest "$@"; }
                tool=latest_dnf
              fi
            fi
            """;

    /**
     * Sets {@code $ignore} to the option that ignores the version locks without removing them. dnf 5 has them built in,
     * whereas dnf 4 and yum use a plugin.
     */
    private static final String IGNORE_LOCKS = """
            ignore=--disableplugin=versionlock
            case $("$tool" --version) in dnf5*) ignore='--setopt=disable_excludes=*' ;; esac
            """;

    private static final String MATCH_ROOTLESS_EXTRAS = Scripts.load(RpmPackages.class, "rootless-extras.sh");

    private static final Set<String> PACKAGE_MANAGERS = Set.of("dnf", "yum");

    /**
     * Returns the default installers for all RPM-based systems. Systems without their own engine package use Docker's
     * packages.
     */
    public static List<EngineInstaller> all() {
        return Stream.concat(
                        Stream.of(
                                new RpmPackages(
                                        "Fedora's own packages",
                                        Set.of("fedora"),
                                        "moby-engine",
                                        "docker-cli",
                                        Optional.empty()),
                                new RpmPackages(
                                        "Amazon Linux's own packages",
                                        Set.of("amzn"),
                                        "docker",
                                        "docker-cli",
                                        Optional.empty())),
                        dockerInstallers(DockerRepository.DEFAULT).stream())
                .toList();
    }

    /** Returns an installer for Docker's packages for each system that Docker builds them for. */
    public static List<EngineInstaller> dockerInstallers(DockerRepository docker) {
        return List.of(
                dockerInstaller(docker, RpmRepository.of(docker, "rhel"), Set.of("rhel")),
                dockerInstaller(docker, RpmRepository.ofRebuilds(docker), Set.of("rocky", "almalinux", "ol")),
                dockerInstaller(docker, RpmRepository.of(docker, "centos"), Set.of("centos")),
                dockerInstaller(docker, RpmRepository.of(docker, "fedora"), Set.of("fedora")));
    }

    private static EngineInstaller dockerInstaller(
            DockerRepository docker, RpmRepository repository, Set<String> systems) {
        return new RpmPackages(docker.description(), systems, "docker-ce", "docker-ce-cli", Optional.of(repository));
    }

    @Override
    public boolean supports(HostFacts facts) {
        return systems.contains(facts.system())
                && facts.usesSystemd()
                && PACKAGE_MANAGERS.contains(facts.packageManager());
    }

    /** Returns whether these are Docker's own packages. */
    public boolean isDockers() {
        return repository.isPresent();
    }

    @Override
    public Command checkDns() {
        return PackageScript.checkDns("/etc/dnf/dnf.conf /etc/yum.conf /etc/yum.repos.d/*.repo");
    }

    /** Keeps package indexes that the package manager considers current, unless an update is forced. */
    @Override
    public Command prepare(HostFacts facts, boolean forceUpdate) {
        return PackageScript.of(PackageScript.waitForCloudInit(facts)
                + findPackageManager()
                + repository.map(docker -> docker.script(facts)).orElse("")
                + (forceUpdate ? "\"$tool\" -q clean expire-cache\n" : "")
                + "\"$tool\" -y makecache\n");
    }

    /**
     * Lists the versions in the indexes that {@link #prepare} downloaded. The package manager fails if a package is
     * missing, so its exit status is ignored.
     */
    @Override
    public Command listVersions() {
        return Command.readOnly(
                "sh",
                "-c",
                findPackageManager() + "\"$tool\" -q -C list --showduplicates " + enginePackage + " " + cliPackage
                        + "\nexit 0\n");
    }

    @Override
    public List<String> parseVersions(String listing) {
        return parseList(listing).getOrDefault(enginePackage, List.of());
    }

    /**
     * Installs the engine. With Docker's packages, it then brings the rootless extras to the
     * engine's version, because Docker's engine package always pulls in the newest extras.
     */
    @Override
    public Command install(Optional<String> version, String listing) {
        Command engine = installEngine(version, listing);
        return isDockers() ? engine.and(PackageScript.of(FIND_PACKAGE_MANAGER + MATCH_ROOTLESS_EXTRAS)) : engine;
    }

    /**
     * Installs the packages and locks their versions. If the requested version is still missing
     * after {@code install}, runs {@code downgrade}, because {@code yum install} ignores an older
     * version and still succeeds.
     */
    private Command installEngine(Optional<String> version, String listing) {
        String quotedSpecs = quotedSpecs(version, listing);
        return PackageScript.of(findPackageManager() + """
            "$tool" -q -y versionlock delete %1$s > /dev/null 2>&1
            "$tool" -y install %2$s && { rpm -q %2$s > /dev/null || "$tool" -y downgrade %2$s; }
            status=$?
            there=$(rpm -q --qf '%%{NAME}\\n' %1$s | grep -v ' ')
            [ -n "$there" ] || exit "$status"
            "$tool" -q versionlock list > /dev/null 2>&1 || case $tool in
              *dnf) "$tool" -y install 'dnf-command(versionlock)' ;;
              *) "$tool" -y install yum-plugin-versionlock ;;
            esac || exit 1
            "$tool" -q -y versionlock add $there && exit "$status"
            """.formatted(lockedPackages(), quotedSpecs));
    }

    @Override
    public Command listOffers() {
        return Command.readOnly(
                "sh",
                "-c",
                InstalledRpms.LIST_RUNTIME + findPackageManager() + IGNORE_LOCKS
                        + "\"$tool\" -q -C \"$ignore\" list --showduplicates " + lockedPackages() + "\nexit 0\n");
    }

    @Override
    public PackageOffers parseOffers(String listing) {
        return InstalledRpms.offers(
                listing, parseList(listing), enginePackage, isDockers() ? "containerd.io" : "containerd");
    }

    /** Locks the package again, at its new version, if it was locked. */
    @Override
    public Command upgradeRuntime(String name, String version) {
        return PackageScript.of(
                "set -- " + Command.quoteAll(List.of(name, version)) + "\n" + findPackageManager() + """
            locked=$("$tool" -q versionlock list 2> /dev/null | grep -E "(^|:|name: )$1(-[0-9]|\\$)")
            [ -z "$locked" ] || "$tool" -q -y versionlock delete "$1" > /dev/null
            "$tool" -y upgrade "$1-$2"
            status=$?
            [ -z "$locked" ] || "$tool" -q -y versionlock add "$1" || exit 1
            exit "$status"
            """);
    }

    @Override
    public Command download(Optional<String> version, String listing) {
        return PackageScript.of(findPackageManager() + IGNORE_LOCKS + """
            "$tool" -y "$ignore" install --downloadonly %s
            """.formatted(quotedSpecs(version, listing)));
    }

    private String quotedSpecs(Optional<String> version, String listing) {
        SortedMap<String, List<String>> available = parseList(listing);
        List<String> specs = new ArrayList<>();
        specs.add(enginePackage + version.map(exact -> "-" + exact).orElse(""));
        if (available.containsKey(cliPackage)) {
            specs.add(cliPackage
                    + version.filter(exact -> available.get(cliPackage).contains(exact))
                            .map(exact -> "-" + exact)
                            .orElse(""));
        }
        return Command.quoteAll(specs);
    }

    @Override
    public Command installBuildx() {
        return PackageScript.of(FIND_PACKAGE_MANAGER + "\"$tool\" -y install "
                + (isDockers() ? "docker-buildx-plugin" : "docker-buildx") + "\n");
    }

    @Override
    public Command checkOrigin() {
        return Command.readOnly("rpm", "-q", enginePackage);
    }

    @Override
    public Command releaseHold() {
        return Command.mutating(
                "sh",
                "-c",
                findPackageManager() + "\"$tool\" -q -y versionlock delete " + lockedPackages()
                        + (isDockers() ? " docker-ce-rootless-extras" : "")
                        + " > /dev/null 2>&1\nexit 0\n");
    }

    /** Returns script lines that set {@code $tool} to the command that runs the package manager. */
    private String findPackageManager() {
        return FIND_PACKAGE_MANAGER + (systems.contains("amzn") ? UNLOCK_RELEASE : "");
    }

    private String lockedPackages() {
        return String.join(" ", enginePackage, cliPackage, "containerd.io", "containerd", "runc");
    }

    @Override
    public Command uninstall() {
        return PackageScript.of(findPackageManager() + "\"$tool\" -y remove " + enginePackage + " " + cliPackage
                + " || exit 1\n" + RpmRepository.REMOVE_SCRIPT);
    }

    @Override
    public Command upgradeSystem(HostFacts facts) {
        return PackageScript.of(PackageScript.waitForCloudInit(facts) + findPackageManager()
                + "\"$tool\" -q clean expire-cache || exit 1\n" + MATCH_ROOTLESS_EXTRAS + "\"$tool\" -y upgrade\n");
    }

    /**
     * Parses the output of {@code list --showduplicates}, which is the same for yum, dnf 4 and dnf 5: {@code
     * docker-ce.x86_64 3:28.5.2-1.el9 docker-ce-stable}.
     */
    private static SortedMap<String, List<String>> parseList(String output) {
        TreeMap<String, TreeSet<String>> sorted = new TreeMap<>();
        output.lines().forEach(line -> {
            Matcher matcher = LIST_LINE.matcher(line);
            if (matcher.matches()) {
                sorted.computeIfAbsent(matcher.group(1), _ -> new TreeSet<>(PackageVersion.NEWEST_FIRST))
                        .add(matcher.group(2));
            }
        });
        TreeMap<String, List<String>> versions = new TreeMap<>();
        sorted.forEach((name, packageVersions) -> versions.put(name, List.copyOf(packageVersions)));
        return versions;
    }
}
