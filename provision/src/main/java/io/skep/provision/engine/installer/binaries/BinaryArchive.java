package io.skep.provision.engine.installer.binaries;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.UploadedFile;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;

/**
 * The programs of an engine as Docker packs them for all systems, {@code docker/dockerd}, {@code docker/containerd} and so on in one archive, with
 * units of skep's own. Each archive has a folder on the host, and a link says which one is in use: so the engine before can be gone back to.
 *
 * @param archive where it is
 */
public record BinaryArchive(InstallerFile archive) implements EngineInstaller {

    /** Where all that were installed are. */
    public static final String ALL = EngineFiles.STATIC_VERSIONS;


    @Override
    public boolean fits(HostFacts facts) {
        return facts.systemd();
    }

    @Override
    public String source() {
        return "the archive " + archive.location();
    }

    @Override
    public Optional<UploadedFile> brings() {
        return archive.brought(packed(), Command.reading("test", "-x", folder() + "/dockerd"));
    }

    /** The download itself says where a server has no address. */
    @Override
    public Command lost() {
        return Command.reading("true");
    }

    /** Unpacks the archive beside those that are there, which changes nothing for the engine that runs. */
    @Override
    public Command prepare(HostFacts facts, boolean anew) {
        return script(PackageScript.settled(facts) + """
                umask 022
                folder=%1$s
                [ ! -x "$folder/dockerd" ] || exit 0
                %2$s
                rm -rf "$folder.new"
                mkdir -p "$folder.new"
                tar -xzf "$packed" -C "$folder.new" --strip-components=1 --no-same-owner || refuse 'the archive cannot be unpacked'
                rm -f "$packed"
                if ! "$folder.new/dockerd" --version; then
                  rm -rf "$folder.new"
                  refuse "this host cannot run docker/dockerd of the archive; is it for $(uname -m)?"
                fi
                mv "$folder.new" "$folder"
                """.formatted(folder(), archive.arriving(packed())));
    }

    /** Prints the versions of all archives that are there, the one that is asked for first. */
    @Override
    public Command offer() {
        return Command.reading("sh", "-c", """
                for folder in %s %s/????????????????; do
                  [ -L "$folder" ] || [ ! -x "$folder/dockerd" ] || echo "$folder $("$folder/dockerd" --version | sed 's/.*version \\([^ ,]*\\).*/\\1/')"
                done
                """.formatted(folder(), ALL));
    }

    @Override
    public List<String> versions(String printed) {
        return printed.lines()
                .filter(line -> line.startsWith(folder() + " "))
                .map(BinaryArchive::version)
                .distinct()
                .toList();
    }

    @Override
    public List<String> former(String printed) {
        return printed.lines().map(BinaryArchive::version).distinct().toList();
    }

    private static String version(String line) {
        return line.substring(line.indexOf(' ') + 1);
    }

    @Override
    public boolean renewable() {
        return false;
    }

    /**
     * Programs of others are never overwritten. The program dockerd, by which an engine is found to be there, comes last: what is broken off before
     * is done again. The engine is restarted, since another archive may bear the same version.
     */
    @Override
    public Command install(Optional<String> version, String printed) {
        String[] chosen = printed.lines()
                .filter(line -> version.isEmpty() || version(line).equals(version.get()))
                .findFirst()
                .orElse(folder() + " ?")
                .split(" ", 2);
        return script("""
                umask 022
                for name in docker dockerd; do
                  there=$(command -v "$name")
                  [ -z "$there" ] || [ "$(readlink "$there")" = "%1$s/$name" ] || refuse "$there is there already, from elsewhere"
                done
                command -v iptables > /dev/null || refuse 'the engine needs the program iptables; install the package of that name first'
                getent group docker > /dev/null || groupadd --system docker || refuse 'the group docker cannot be made'
                echo using Docker Engine %5$s in %2$s
                set -e
                exec 2>&1
                ln -sfn %2$s %1$s.new
                mv -T %1$s.new %1$s
                printf '%%s' %3$s > /etc/systemd/system/docker.socket
                printf '%%s' %4$s > /etc/systemd/system/docker.service
                systemctl daemon-reload
                systemctl enable docker.socket docker.service
                for name in docker dockerd; do ln -sfn "%1$s/$name" "/usr/bin/$name"; done
                systemctl start docker.socket && systemctl restart docker.service || echo 'the engine does not start'
                """.formatted(
                        EngineFiles.STATIC_BINARIES,
                        chosen[0],
                        Command.quoted(List.of(SystemdUnits.SOCKET)),
                        Command.quoted(List.of(SystemdUnits.SERVICE)),
                        Command.quoted(List.of(chosen[1]))));
    }

    @Override
    public Command came() {
        return Command.reading("test", "-L", EngineFiles.STATIC_BINARIES);
    }

    @Override
    public Command current() {
        return Command.reading("sh", "-c", "[ \"$(readlink " + EngineFiles.STATIC_BINARIES + ")\" = " + folder() + " ]");
    }

    /** Nobody else upgrades it. */
    @Override
    public Command release() {
        return Command.changing("true");
    }

    private static Command script(String script) {
        return PackageScript.of(InstallerFile.REFUSE + script);
    }

    private String folder() {
        return ALL + "/" + archive.sha256().substring(0, 16);
    }

    private String packed() {
        return "/var/lib/skep/archives/docker-" + archive.sha256().substring(0, 16) + ".tgz";
    }

    @Override
    public Optional<Command> uninstall() {
        return Optional.of(script("""
                [ -L %s ] || exit 0
                systemctl disable docker.socket docker.service
                set -e
                rm -f /etc/systemd/system/docker.socket /etc/systemd/system/docker.service /usr/bin/docker /usr/bin/dockerd
                systemctl daemon-reload
                rm -rf %s
                """.formatted(EngineFiles.STATIC_BINARIES, ALL)));
    }
}
