package io.skep.provision.engine.installer.binaries;

import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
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
 * Installs the engine from Docker's static binary archive, which contains {@code docker/dockerd}, {@code
 * docker/containerd} and so on, and adds skep's own systemd units. Each archive is extracted to its own directory on
 * the host and a symlink selects the active one, which allows a rollback to the previous engine.
 *
 * <p>Nothing is held, because no package manager upgrades these binaries. The download itself reports DNS failures.
 *
 * @param archive the archive's location and checksum
 */
public record BinaryArchive(InstallerFile archive) implements EngineInstaller.FromFile, EngineInstaller.Removable {
    /**
     * The systemd units for an engine installed from static binaries, which ship without units. See systemd.service(5),
     * systemd.socket(5) and dockerd's {@code -H fd://} flag. The engine starts the bundled containerd itself, and its own
     * directory comes first on its PATH.
     */
    private static final String SOCKET_UNIT = """
            [Unit]
            Description=Socket of Docker Engine

            [Socket]
            ListenStream=/run/docker.sock
            SocketGroup=docker
            SocketMode=0660

            [Install]
            WantedBy=sockets.target
            """;

    private static final String SERVICE_UNIT = """
            [Unit]
            Description=Docker Engine
            Requires=docker.socket
            Wants=network-online.target
            After=network-online.target docker.socket firewalld.service

            [Service]
            Type=notify
            Environment=PATH=%1$s:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
            ExecStart=%1$s/dockerd -H fd://
            ExecReload=/bin/kill -s HUP $MAINPID
            TimeoutStartSec=0
            Restart=always
            RestartSec=2
            Delegate=yes
            KillMode=process
            LimitNOFILE=1048576
            LimitNPROC=infinity
            TasksMax=infinity
            OOMScoreAdjust=-500

            [Install]
            WantedBy=multi-user.target
            """.formatted(EngineFiles.STATIC_BINARIES);

    /** The directory on the host that contains all extracted archives. */
    public static final String VERSIONS_DIRECTORY = EngineFiles.STATIC_VERSIONS;

    @Override
    public boolean supports(HostFacts facts) {
        return facts.usesSystemd();
    }

    @Override
    public String source() {
        return "the archive " + archive.location();
    }

    @Override
    public Optional<UploadedFile> requiredUpload() {
        return archive.upload(archivePath(), Command.readOnly("test", "-x", installDirectory() + "/dockerd"));
    }

    /** Extracts the archive next to the existing ones, which does not affect the running engine. */
    @Override
    public Command prepare(HostFacts facts, boolean forceUpdate) {
        return scriptCommand(PackageScript.waitForCloudInit(facts)
                + """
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
                """.formatted(installDirectory(), archive.fetchAndVerifyScript(archivePath())));
    }

    /**
     * Lists each extracted archive as {@code DIRECTORY VERSION}. The requested archive comes first,
     * and the others follow from the most to the least recently active. ({@link #install} touches
     * the directory that it deactivates.) A rollback therefore finds the engine that ran last, and
     * not an older, broken build of the same version.
     */
    @Override
    public Command listVersions() {
        return Command.readOnly("sh", "-c", """
                for folder in %s $(ls -dt %s/???????????????? 2> /dev/null); do
                  [ -L "$folder" ] || [ ! -x "$folder/dockerd" ] || echo "$folder $("$folder/dockerd" --version | sed 's/.*version \\([^ ,]*\\).*/\\1/')"
                done
                """.formatted(installDirectory(), VERSIONS_DIRECTORY));
    }

    @Override
    public List<String> parseVersions(String listing) {
        return listing.lines()
                .filter(line -> line.startsWith(installDirectory() + " "))
                .map(BinaryArchive::parseVersion)
                .distinct()
                .toList();
    }

    @Override
    public List<String> rollbackVersions(String listing) {
        return listing.lines().map(BinaryArchive::parseVersion).distinct().toList();
    }

    private static String parseVersion(String line) {
        return line.substring(line.indexOf(' ') + 1);
    }

    /**
     * Activates an extracted archive without ever overwriting binaries from another source. The dockerd link is created
     * last because it marks the engine as installed, so the next apply repeats an interrupted installation. The engine
     * is always restarted, because two archives can have the same version.
     */
    @Override
    @RequiresEffect({Effect.RestartsEngine.class, Effect.StartsEngine.class})
    public Command install(Optional<String> version, String listing) {
        String[] directoryAndVersion = listing.lines()
                .filter(line -> version.isEmpty() || parseVersion(line).equals(version.get()))
                .findFirst()
                .orElse(installDirectory() + " ?")
                .split(" ", 2);
        return scriptCommand("""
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
                touch -c %1$s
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
                        directoryAndVersion[0],
                        Command.quoteAll(List.of(SOCKET_UNIT)),
                        Command.quoteAll(List.of(SERVICE_UNIT)),
                        Command.quoteAll(List.of(directoryAndVersion[1]))));
    }

    @Override
    public Command checkOrigin() {
        return Command.readOnly("test", "-L", EngineFiles.STATIC_BINARIES);
    }

    @Override
    public Command checkUpToDate() {
        return Command.readOnly(
                "sh", "-c", "[ \"$(readlink " + EngineFiles.STATIC_BINARIES + ")\" = " + installDirectory() + " ]");
    }

    private static Command scriptCommand(String script) {
        return PackageScript.of(InstallerFile.REFUSE_FUNCTION + script);
    }

    private String installDirectory() {
        return VERSIONS_DIRECTORY + "/" + archive.shortChecksum();
    }

    private String archivePath() {
        return "/var/lib/skep/archives/docker-" + archive.shortChecksum() + ".tgz";
    }

    @Override
    public Command uninstall() {
        return scriptCommand("""
                [ -L %s ] || exit 0
                systemctl disable docker.socket docker.service
                set -e
                rm -f /etc/systemd/system/docker.socket /etc/systemd/system/docker.service /usr/bin/docker /usr/bin/dockerd
                drop_ins=/etc/systemd/system/docker.service.d
                [ ! -d $drop_ins ] || [ -n "$(ls -A $drop_ins)" ] || rmdir $drop_ins
                systemctl daemon-reload
                rm -rf %s
                """.formatted(EngineFiles.STATIC_BINARIES, VERSIONS_DIRECTORY));
    }
}
