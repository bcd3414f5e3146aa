package io.skep.provision.setting.core;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.provision.warning.SettingWarnings;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a change could lock skep out of its host. A setting reports here the paths, units
 * and accounts that it changes.
 *
 * <p>A risky change goes on <em>trial</em>: the host reverts it unless skep can log in again. If
 * SSH's own configuration changes, SSH is reloaded or restarted during the trial. Other changes get
 * no trial, because a new login for each would trip a host's limit on new connections.
 */
public final class LockoutGuard {

    private static final String SSH_UNIT_FILE =
            "/(etc|run|lib|usr/lib)/systemd/system/sshd?\\.(socket|service).*|/etc/(default/ssh|sysconfig/sshd|conf\\.d/sshd|init\\.d/sshd?|ssh/sshd_not_to_be_run)";
    /** The files that sshd, PAM, sudo or the login shell use when skep logs in. */
    private static final Pattern LOGIN_PATH =
            Pattern.compile("/etc/.*/authorized_keys.*|/etc|/home|/usr|/(etc|run)/nologin|/usr/local/bin/(sudo|sh|env)"
                    + "|/etc/(passwd|shadow|group|nsswitch\\.conf|shells|environment)"
                    + "|/etc/(ssh|sudo|pam|authselect|security|hosts|bash|ld\\.so|crypto-policies).*|(/usr)?/(s?bin|lib).*|"
                    + SSH_UNIT_FILE);
    /** The files that may lock skep out, but only once a boot has read them. */
    private static final Pattern BOOT_PATH = Pattern.compile(
            "/boot/.*|/etc/(fstab|crypttab|nftables\\.conf|default/grub.*|systemd/system/default\\.target|sysconfig/(network|ip6?tables|nftables).*"
                    + "|(netplan|network|systemd/network|NetworkManager|iptables|ufw|firewalld|wireguard)/.*)");
    /** The units of SSH, the network, firewalls and directory services. */
    private static final Pattern ACCESS_UNIT = Pattern.compile(
            ".*(ssh|[nN]etwork|tables).*|(dropbear|netfilter|ufw|firewalld|fail2ban|sssd|wg-|tailscale|dhcpcd|wicked|connman).*");

    public static final List<String> NETWORK_UNITS = List.of(
            "networking.service",
            "network.service",
            "systemd-networkd.service",
            "NetworkManager.service",
            "dhcpcd.service",
            "wicked.service",
            "connman.service");

    /**
     * Alternative units for one service. If any of them started at boot before the change, one
     * still must afterward.
     */
    private record Family(String subject, List<String> units) {}

    private static final List<Family> FAMILIES = List.of(
            new Family("SSH", List.of("ssh.service", "ssh.socket", "sshd.service", "sshd.socket", "dropbear.service")),
            new Family("the network", NETWORK_UNITS));

    private final String login;

    /** The login user's home, and the files that sshd's configuration names. A path is cut off before a token such as {@code %h}. */
    private final List<String> loginPaths;

    /** The paths that {@link #exempt} has named. */
    private final Set<String> harmless = new HashSet<>();

    private boolean onTrial;
    /** Whether the host must verify that SSH and the network still start at boot. */
    private boolean checksBoot;
    /** Whether the host must validate sshd's configuration. */
    private boolean checksSshd;
    /** How SSH takes on the change: "reload", "restart", or empty if the change does not concern it. */
    private String sshVerb = "";

    /** The last changed path that matches {@link #BOOT_PATH}. A trial cannot test such a file. */
    private Optional<String> readAtBoot = Optional.empty();

    LockoutGuard(SettingFacts facts, String login) {
        this.login = login;
        String home =
                new HostAccounts(facts).user(login).map(HostAccounts.User::home).orElse("/root");
        loginPaths = Stream.concat(
                        Stream.of(home),
                        facts.all("login_file").stream()
                                .map(path -> path.replace("%u", login).replaceFirst("/[^/]*%.*", "")))
                .toList();
    }

    public static boolean isAccessUnit(String unit) {
        return ACCESS_UNIT.matcher(unit).matches();
    }

    /** Returns the other units that could start SSH or the network in a unit's place. */
    public static List<String> alternativesTo(String unit) {
        return FAMILIES.stream()
                .filter(family -> family.units().contains(unit))
                .flatMap(family -> family.units().stream())
                // ssh.service and sshd.service are aliases of one unit, so neither can replace the other.
                .filter(other -> !other.replace("sshd", "ssh").equals(unit.replace("sshd", "ssh")))
                .toList();
    }

    public void requireTrial() {
        onTrial = true;
    }

    public void editsAccount(String name) {
        onTrial |= name.equals(login);
    }

    /**
     * Excludes a path from {@link #touches}, because the caller knows that it cannot affect skep's
     * login.
     */
    public void exempt(String path) {
        harmless.add(path);
    }

    /** Notes that the change writes or deletes a path. */
    public void touches(String path) {
        if (harmless.contains(path)) {
            return;
        }
        onTrial |= LOGIN_PATH.matcher(path).matches() || loginPaths.stream().anyMatch(other -> overlap(path, other));
        if (path.matches("/etc/(systemd/system|rc.\\.d|runlevels)/.*") && isAccessUnit(path)) {
            onTrial = true;
            checksBoot = true;
        }
        checksSshd |= path.matches("/etc/ssh/sshd_config.*");
        if (path.matches(SSH_UNIT_FILE)) {
            sshVerb = "restart";
        } else if (checksSshd && sshVerb.isEmpty()) {
            sshVerb = "reload";
        }
        if (BOOT_PATH.matcher(path).matches()) {
            readAtBoot = Optional.of(path);
        }
    }

    /** Returns whether two paths are the same, or one is below the other. */
    private static boolean overlap(String path, String other) {
        return (path + "/").startsWith(other + "/") || other.startsWith(path + "/");
    }

    /** Notes that a unit may start or stop, now or at boot. */
    public void controls(String unit) {
        onTrial |= isAccessUnit(unit);
        checksBoot |= isAccessUnit(unit);
    }

    /** Notes the units that restart after the change. Returns a warning if only the next boot will show a lockout. */
    Optional<Diagnostic> notifies(List<String> units) {
        boolean restartsAccess = units.stream().anyMatch(LockoutGuard::isAccessUnit);
        onTrial |= restartsAccess;
        return readAtBoot
                .filter(_ -> !restartsAccess)
                .map(path -> atNextBoot(
                        path + " takes effect at the next boot",
                        "If a unit reads it, name that in \"restart\", so that the apply tests the change."));
    }

    public static Diagnostic atNextBoot(String what, String hint) {
        return SettingWarnings.UNTESTED_UNTIL_BOOT
                .of(what + ", when no timer undoes a lockout.")
                .withHint(hint);
    }

    /** Adds the calls that come before the actions. */
    void begin(SettingScript script, Duration trial) {
        if (onTrial) {
            script.run("guard", trial.toSeconds());
        }
        if (checksBoot) {
            FAMILIES.forEach(family -> script.run("note_boot", family.subject(), family.units()));
        }
    }

    /** Adds the calls that come after the actions. */
    void end(SettingScript script) {
        if (checksBoot) {
            FAMILIES.forEach(family -> script.run("check_boot", family.subject(), family.units()));
        }
        if (checksSshd) {
            script.run("if_changed", "check_sshd");
        }
        if (!sshVerb.isEmpty()) {
            script.run("if_changed", "refresh_ssh", sshVerb);
        }
    }
}
