package io.skep.provision.firewall;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.debian.AptScript;
import io.skep.provision.facts.HostFacts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commands that change a host's firewall. New rules start as a trial, which both a timer and a reboot undo. A
 * confirmation stores them as the rules that are loaded at boot.
 *
 * <p>Under SELinux, an {@code nft} that a service starts may use files in {@code /etc} and pipes, but nothing in {@code
 * /run}. Loading writes only to {@code /run}, so it works with a full or read-only disk.
 */
final class FirewallScripts {

    static final int TRIAL_SECONDS = 60;
    static final String DIRECTORY = "/etc/skep/firewall";

    private static final String CONTROL_PATH = DIRECTORY + "/control";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    static final String CONTROL = """
            # Managed by skep. `sh control load` restores the confirmed rules.
            set -eu
            umask 077
            etc=/etc/skep/firewall run=/run/skep-firewall
            if [ "$1" = watch ]; then sleep "$3"; set -- undo "$2"; fi
            [ -d $etc ] || exit 0
            mkdir -p $run
            exec 9> $run/lock
            flock 9
            nft() { command nft "$@" 9>&-; }
            record() { live=$(nft list table inet skep); printf '%s\\n' "$live" > $run/loaded; }
            # Before Engine 28, whoever may route to a listed port of a bridge also reaches the containers behind NAT.
            direct() {
              major=$(dockerd --version 2> /dev/null 9>&- | sed -n 's/^Docker version \\([0-9]*\\).*/\\1/p')
              if [ "${major:-0}" -ge 28 ]; then closed='oifname != "br-*"'; else closed=; fi
              echo "add chain inet skep direct; flush chain inet skep direct; add rule inet skep direct $closed jump to_containers"
            }
            apply() { nft "include \\"$1\\"; include \\"$etc/members.nft\\"; $(direct)"; record; }
            # Changes a loaded table, without hiding that someone has edited it.
            amend() {
              live=$(nft list table inet skep 2> /dev/null) || return 0
              if [ "$live" = "$(cat $run/loaded 2> /dev/null)" ]; then
                nft "$1"
                record
              elif nft list set inet skep members4 > /dev/null 2>&1 && nft list set inet skep members6 > /dev/null 2>&1; then
                nft "$1"
              fi
            }
            unload() { if nft list table inet skep > /dev/null 2>&1; then nft delete table inet skep; fi; }
            load() { if [ -e $etc/rules.nft ]; then apply $etc/rules.nft; else unload; fi; rm -f $run/trial; }
            store() { sync "$1"; mv "$1" "$2"; sync $etc; }
            is_trial() { [ "$(cat $run/trial 2> /dev/null)" = "$1" ]; }
            receive() {
              cat > "$1"
              [ "$(tail -n 1 "$1")" = '# end' ] || { echo 'the upload was cut short' >&2; exit 1; }
            }
            case $1 in
              load) load ;;
              engine) amend "$(direct)" ;;
              members)
                receive $etc/members.new
                amend "include \\"$etc/members.new\\""
                store $etc/members.new $etc/members.nft ;;
              try)
                receive $etc/trial.nft
                id=$(date +%s)-$$
                if [ -d /run/systemd/system ]; then
                  systemd-run --quiet --unit "skep-firewall-undo-$id" /bin/sh $etc/control watch "$id" "${2:-TRIAL_SECONDS}" 9>&-
                else
                  setsid sh $etc/control watch "$id" "${2:-TRIAL_SECONDS}" < /dev/null > /dev/null 2>&1 9>&- &
                fi
                echo "$id" > $run/trial
                apply $etc/trial.nft
                echo "$id" ;;
              confirm)
                is_trial "$2" || { echo 'the time to confirm them had passed' >&2; exit 1; }
                store $etc/trial.nft $etc/rules.nft
                rm $run/trial ;;
              undo) if is_trial "$2"; then load; fi ;;
              remove) unload; rm -rf $etc $run ;;
            esac
            """.replace("TRIAL_SECONDS", Integer.toString(TRIAL_SECONDS));

    /**
     * Installs the control script and the service that runs it at boot. The distribution's nftables service flushes
     * every table when it starts, reloads or stops, so a drop-in makes it load the rules again. A dependency between the
     * units would miss a reload that arrives while this service is starting. Another drop-in adapts the rules to the
     * version of the engine that starts. The script is written last, because it marks the installation as current.
     */
    static final Command INSTALL = Command.mutating("sh", "-c", """
        set -eu
        mkdir -p /etc/skep/firewall
        if [ -d /run/systemd/system ]; then
          cat > /etc/systemd/system/skep-firewall.service << 'END'
        [Unit]
        Description=Firewall managed by skep
        DefaultDependencies=no
        Wants=network-pre.target
        After=local-fs.target nftables.service
        Before=network-pre.target docker.service

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStart=/bin/sh /etc/skep/firewall/control load

        [Install]
        WantedBy=multi-user.target
        END
          mkdir -p /etc/systemd/system/nftables.service.d /etc/systemd/system/docker.service.d
          cat > /etc/systemd/system/nftables.service.d/skep-firewall.conf << 'END'
        [Service]
        ExecStartPost=-/bin/sh /etc/skep/firewall/control load
        ExecReload=-/bin/sh /etc/skep/firewall/control load
        ExecStopPost=-/bin/sh /etc/skep/firewall/control load
        END
          cat > /etc/systemd/system/docker.service.d/skep-firewall.conf << 'END'
        [Service]
        ExecStartPre=-/bin/sh /etc/skep/firewall/control engine
        END
          systemctl daemon-reload
          systemctl enable --quiet skep-firewall
        else
          cat > /etc/init.d/skep-firewall << 'END'
        #!/sbin/openrc-run
        description="Firewall managed by skep"
        depend() { need localmount; after nftables; before net docker; }
        start() { sh /etc/skep/firewall/control load; }
        END
          chmod 755 /etc/init.d/skep-firewall
          rc-update add skep-firewall default
        fi
        printf %s "$1" > /etc/skep/firewall/control.new
        sync /etc/skep/firewall/control.new
        mv /etc/skep/firewall/control.new /etc/skep/firewall/control
        """, "sh", CONTROL);

    static final Command REMOVE = Command.mutating("sh", "-c", """
        set -eu
        if [ -e /etc/systemd/system/skep-firewall.service ]; then
          systemctl disable --quiet --now skep-firewall
          for directory in /etc/systemd/system/nftables.service.d /etc/systemd/system/docker.service.d; do
            rm -f $directory/skep-firewall.conf
            [ ! -d $directory ] || [ -n "$(ls -A $directory)" ] || rmdir $directory
          done
          rm /etc/systemd/system/skep-firewall.service
          systemctl daemon-reload
        fi
        rm -f /etc/runlevels/default/skep-firewall /etc/init.d/skep-firewall
        printf %s "$1" | sh -s remove
        """, "sh", CONTROL);

    /** Replaces the members with those in the input. Does nothing on a host whose firewall is gone. */
    static final Command SET_MEMBERS = Command.mutating(
            "sh",
            "-c",
            "if [ -e " + CONTROL_PATH + " ]; then sh " + CONTROL_PATH + " members; else cat > /dev/null; fi");

    /** Starts the timer, loads the rules in the input and prints the ID of the trial. */
    static final Command TRY = control("try", Long.toString(trialSeconds()));

    /**
     * nft lists protocols by number until netbase provides their names, and by name afterwards, which would read as drift.
     * Debian's nftables only recommends netbase, and the engine's packages install it later.
     */
    private static final String APT_INSTALL = """
            apt update; apt install nftables || exit
            [ -e /etc/protocols ] || apt install netbase || :
            """;

    private FirewallScripts() {}

    static long trialSeconds() {
        return TimeLimits.scale(Duration.ofSeconds(TRIAL_SECONDS)).toSeconds();
    }

    static Command confirm(String trial) {
        return control("confirm", trial);
    }

    static Command undo(String trial) {
        return control("undo", trial);
    }

    /** Appends the line by which the host recognizes a complete upload. */
    static String file(String content) {
        return content + "# end\n";
    }

    static Command withFile(Command command, String content) {
        return command.withInput(file(content).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the command that installs nftables, or empty if the host has no known package manager. */
    static Optional<Command> installNftables(HostFacts facts) {
        String wait = PackageScript.waitForCloudInit(facts);
        return switch (facts.packageManager()) {
            case "apt-get" -> Optional.of(AptScript.of(wait + APT_INSTALL));
            case "dnf", "yum" -> Optional.of(PackageScript.of(wait + facts.packageManager() + " -y install nftables"));
            case "zypper" -> Optional.of(PackageScript.of(wait + "zypper --non-interactive install nftables"));
            case "apk" -> Optional.of(PackageScript.of(wait + "apk add --update-cache nftables"));
            case "pacman" -> Optional.of(PackageScript.of(wait + "pacman -S --noconfirm --needed nftables"));
            default -> Optional.empty();
        };
    }

    static void requireSuccess(CommandResult result, Address host, String failure) throws RemoteException {
        if (!result.isSuccess()) {
            String reason = result.stderr().isBlank() ? result.stdout() : result.stderr();
            throw new RemoteException(host.label() + ": " + failure + ": " + reason.strip(), false);
        }
    }

    private static Command control(String... args) {
        return Command.mutating(Stream.concat(Stream.of("sh", CONTROL_PATH), Stream.of(args))
                        .toArray(String[]::new))
                .withTimeout(TIMEOUT);
    }
}
