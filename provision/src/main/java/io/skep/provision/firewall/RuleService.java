package io.skep.provision.firewall;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.provision.facts.KeyedLines;
import java.time.Duration;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A service on a host that loads one of skep's sets of packet filter rules. Each has a directory with a control script,
 * and these scripts take the same commands.
 */
public enum RuleService {
    /** The rules of a {@code firewall} block. */
    FIREWALL("firewall", FirewallScripts.CONTROL),

    /** The rules that protect only the swarm's ports. */
    SWARM_FIREWALL("swarm-firewall", Scripts.load(RuleService.class, "swarm-firewall.sh"));

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * Installs the control script and the service that runs it at boot. The distribution's nftables service flushes
     * every table when it starts, reloads or stops, so a drop-in makes it load the rules again. A dependency between the
     * units would miss a reload that arrives while this service is starting. Another drop-in adapts the rules to the
     * version of the engine that starts. The script is written last, because it marks the installation as current.
     */
    private static final String INSTALL = """
        set -eu
        mkdir -p /etc/skep/NAME
        if [ -d /run/systemd/system ]; then
          cat > /etc/systemd/system/skep-NAME.service << 'END'
        [Unit]
        Description=Firewall managed by skep
        DefaultDependencies=no
        Wants=network-pre.target
        After=local-fs.target nftables.service
        Before=network-pre.target docker.service

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStart=/bin/sh /etc/skep/NAME/control load

        [Install]
        WantedBy=multi-user.target
        END
          mkdir -p /etc/systemd/system/nftables.service.d /etc/systemd/system/docker.service.d
          cat > /etc/systemd/system/nftables.service.d/skep-NAME.conf << 'END'
        [Service]
        ExecStartPost=-/bin/sh /etc/skep/NAME/control load
        ExecReload=-/bin/sh /etc/skep/NAME/control load
        ExecStopPost=-/bin/sh /etc/skep/NAME/control load
        END
          cat > /etc/systemd/system/docker.service.d/skep-NAME.conf << 'END'
        [Service]
        ExecStartPre=-/bin/sh /etc/skep/NAME/control engine
        END
          systemctl daemon-reload
          systemctl enable --quiet skep-NAME
        else
          cat > /etc/init.d/skep-NAME << 'END'
        #!/sbin/openrc-run
        description="Firewall managed by skep"
        depend() { need localmount; after nftables; before net docker; }
        start() { sh /etc/skep/NAME/control load; }
        END
          chmod 755 /etc/init.d/skep-NAME
          rc-update add skep-NAME default
        fi
        printf %s "$1" > /etc/skep/NAME/control.new
        sync -d /etc/skep/NAME/control.new
        mv /etc/skep/NAME/control.new /etc/skep/NAME/control
        """;

    private static final String REMOVE = """
        set -eu
        if [ -e /etc/systemd/system/skep-NAME.service ]; then
          systemctl disable --quiet --now skep-NAME
          for directory in /etc/systemd/system/nftables.service.d /etc/systemd/system/docker.service.d; do
            rm -f $directory/skep-NAME.conf
            [ ! -d $directory ] || [ -n "$(ls -A $directory)" ] || rmdir $directory
          done
          rm /etc/systemd/system/skep-NAME.service
          systemctl daemon-reload
        fi
        rm -f /etc/runlevels/default/skep-NAME /etc/init.d/skep-NAME
        printf %s "$1" | sh -s remove
        """;

    private final String directoryName;
    private final String script;

    RuleService(String directoryName, String script) {
        this.directoryName = directoryName;
        this.script = script;
    }

    /** Returns the service of a resource of either kind of firewall. */
    static RuleService of(Address firewall) {
        return firewall.is(Kinds.SWARM_FIREWALL) ? SWARM_FIREWALL : FIREWALL;
    }

    public String script() {
        return script;
    }

    /** Returns the path of a file in the service's directory. */
    public String path(String file) {
        return "/etc/skep/" + directoryName + "/" + file;
    }

    /** Returns the command that reports the digests of the files. For the swarm's rules, a host without the service prints nothing. */
    public Command status() {
        return this == FIREWALL
                ? FirewallStatus.COMMAND
                : Command.readOnly("sh", "-c", "[ ! -e " + path("control") + " ] || sh " + path("control") + " status");
    }

    /** Returns whether the output of {@link #status} reports this content for the file {@code rules} or {@code members}. */
    public static boolean hasFile(KeyedLines status, String name, String content) {
        return status.all(name).contains(Sha256.hex(FirewallScripts.file(content)));
    }

    /** Returns the value of a firewall's {@code status} attribute, given whether the host has the rules of a known spec. */
    public Value summarize(KeyedLines status, boolean hasKnownRules, SortedSet<String> members) {
        if (!status.all("control").contains(Sha256.hex(script))) {
            return Values.text("outdated");
        } else if (!hasKnownRules || !status.has("intact")) {
            return Values.text(FirewallType.RULES_DIFFER);
        } else if (!hasFile(status, "members", members(members))) {
            return Values.text("members differ");
        }
        return status.has("enabled") ? FirewallBlock.ACTIVE : Values.text("disabled at boot");
    }

    public Command install() {
        return Command.mutating("sh", "-c", INSTALL.replace("NAME", directoryName), "sh", script);
    }

    public Command remove() {
        return Command.mutating("sh", "-c", REMOVE.replace("NAME", directoryName), "sh", script);
    }

    /** Returns the command that replaces the members with those in its input. It does nothing if the service is gone. */
    public Command setMembers() {
        String control = path("control");
        return Command.mutating(
                "sh", "-c", "if [ -e " + control + " ]; then sh " + control + " members; else cat > /dev/null; fi");
    }

    /** Returns the content of the file of members. */
    public String members(SortedSet<String> addresses) {
        return this == FIREWALL
                ? Ruleset.members(addresses)
                : addresses.stream().map(address -> "member " + address + "\n").collect(Collectors.joining());
    }

    /** Returns the command that starts the timer, loads the rules in its input and prints the ID of the trial. */
    public Command startTrial(long seconds) {
        return control("try", Long.toString(seconds));
    }

    public Command confirm(String trial) {
        return control("confirm", trial);
    }

    Command undo(String trial) {
        return control("undo", trial);
    }

    private Command control(String... args) {
        return Command.mutating(Stream.concat(Stream.of("sh", path("control")), Stream.of(args))
                        .toArray(String[]::new))
                .withTimeout(TIMEOUT);
    }
}
