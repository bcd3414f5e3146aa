package io.skep.provision.doctor;

import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.engine.daemon.Forwarding;
import io.skep.provision.problem.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the bridges, IP forwarding and firewall rules that a running engine set up for container traffic are
 * still in place. Reloading a firewall can remove them without the engine noticing.
 */
public final class ContainerNetworking {
    /**
     * The check script. It skips a rootless engine, which has its own network namespace. It supports both iptables
     * backends and nftables.
     */
    public static final Command COMMAND = Command.readOnly(
                    "sh", "-c", Forwarding.FUNCTIONS + TimeLimits.scaleScript("""
        [ ! -e /etc/docker/skep-rootless ] || exit 0
        [ ! -d /run/systemd/system ] || systemctl is-active --quiet docker || exit 0
        bridges=$(timeout 20 docker network inspect bridge docker_gwbridge \\
          --format '{{index .Options "com.docker.network.bridge.name"}}' 2> /dev/null | grep .) || exit 0
        for bridge in $bridges; do [ -d "/sys/class/net/$bridge" ] || echo "the bridge $bridge is missing"; done
        [ "$(cat /proc/sys/net/ipv4/ip_forward)" = 1 ] || echo "IP forwarding is off (net.ipv4.ip_forward)"
        say_forwarding_threats
        flags=$(tr '\\0' ' ' 2> /dev/null < "/proc/$(cat /var/run/docker.pid 2> /dev/null)/cmdline")
        file=$(echo "$flags" | sed -n 's/.*--config-file[= ]\\([^ ]*\\).*/\\1/p')
        settings="$flags $(tr -d ' \\t\\r\\n' 2> /dev/null < "${file:-/etc/docker/daemon.json}")"
        rules=$(for save in iptables-save iptables-legacy-save iptables-nft-save; do "$save" 2> /dev/null; done)
        case $settings in *--iptables=false* | *--iptables=0* | *'"iptables":false'*)
          { echo "$rules"; nft list ruleset 2> /dev/null; } | grep -vF 127.0.0. | grep -qiE 'masquerade|snat' || echo =unmasqueraded bridges
          exit 0 ;;
        esac
        case $settings in *firewall-backend?nftables* | *'"firewall-backend":"nftables"'*)
          ! command -v nft > /dev/null || nft list table ip docker-bridges > /dev/null 2>&1 || echo "Docker's nftables table is missing"
          exit 0 ;;
        esac
        command -v iptables-save > /dev/null || exit 0
        for chain in PREROUTING FORWARD; do
          echo "$rules" | grep -q -- "^-A $chain .*-j DOCKER" || echo "Docker's iptables rules are missing from $chain"
        done
        """))
            .withTimeout(Duration.ofSeconds(40));

    private ContainerNetworking() {}

    /**
     * Returns an error if container networking is broken on the host. Returns a warning if
     * networking works now, but would break when the system's settings are reloaded. Returns empty
     * if all is well, or if no engine is running.
     */
    @WithoutEffect("only advises the command")
    public static Optional<Problem> check(String name, ReadOnlyConnection host)
            throws RemoteException, InterruptedException {
        CommandResult result = host.query(COMMAND);
        result.requireSuccess(name + ": container networking could not be checked");
        List<String> faults = result.stdout()
                .lines()
                .filter(line -> !line.isBlank() && !Scripts.isAnswer(line))
                .toList();
        Problem.Subject subject = Problem.Subject.of(Problem.SubjectKind.HOST, name);
        if (faults.isEmpty() && Scripts.answers(result.stdout().lines()).containsKey("unmasqueraded")) {
            return Optional.of(Problem.warning(
                    "networking",
                    subject,
                    "the engine has iptables off, and no rule masquerades its containers",
                    "they reach other machines only if your network routes their addresses",
                    Problem.manual(
                            "Set options = { iptables = true } in the engine block, or add such rules yourself.")));
        }
        return faults.isEmpty()
                ? Forwarding.threat(result.stdout())
                        .map(threat ->
                                Problem.warning("networking", subject, threat, "", Problem.manual(Forwarding.REMEDY)))
                : Optional.of(Problem.error(
                        "networking",
                        subject,
                        "container networking is broken: " + String.join("; ", faults),
                        "",
                        List.of(
                                new NextStep.Manual("Keep firewall reloads from flushing Docker's rules."),
                                // `skep restart` would refuse a generic host, and a manager that the quorum needs.
                                new NextStep.RunOnHost(name, "sudo systemctl restart docker"))));
    }
}
