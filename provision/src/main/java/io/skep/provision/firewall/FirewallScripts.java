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

/**
 * The commands that change a host's firewall. New rules start as a trial, which both a timer and a reboot undo. A
 * confirmation stores them as the rules that are loaded at boot.
 *
 * <p>Under SELinux, an {@code nft} that a service starts may use files in {@code /etc} and pipes, but nothing in {@code
 * /run}. Loading writes only to {@code /run}, so it works with a full or read-only disk.
 */
public final class FirewallScripts {

    static final int TRIAL_SECONDS = 60;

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
            store() { sync -d "$1"; mv "$1" "$2"; sync -d $etc; }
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
     * nft lists protocols by number until netbase provides their names, and by name afterwards, which would read as drift.
     * Debian's nftables only recommends netbase, and the engine's packages install it later.
     */
    private static final String APT_INSTALL = """
            apt update; apt install nftables || exit
            [ -e /etc/protocols ] || apt install netbase || :
            """;

    private FirewallScripts() {}

    public static long trialSeconds() {
        return TimeLimits.scale(Duration.ofSeconds(TRIAL_SECONDS)).toSeconds();
    }

    /** Appends the line by which the host recognizes a complete upload. */
    public static String file(String content) {
        return content + "# end\n";
    }

    public static Command withFile(Command command, String content) {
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

    public static void requireSuccess(CommandResult result, Address host, String failure) throws RemoteException {
        if (!result.isSuccess()) {
            String reason = result.stderr().isBlank() ? result.stdout() : result.stderr();
            throw new RemoteException(host.label() + ": " + failure + ": " + reason.strip(), false);
        }
    }
}
