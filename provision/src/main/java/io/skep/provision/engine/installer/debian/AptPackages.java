package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Packages that are installed and held together.
 *
 * @param own the names of all that may be installed
 * @param others those whose place they take: what is there of them goes in the same run of apt, without its settings and data
 */
record AptPackages(List<String> own, List<String> others) {

    private static final List<String> DISTRIBUTED = List.of("docker.io", "docker-cli", "containerd", "runc");
    private static final List<String> DOCKERS = List.of("docker-ce", "docker-ce-cli", "containerd.io");

    /** Those of Debian and Ubuntu. */
    static final AptPackages DISTRIBUTION = new AptPackages(
            DISTRIBUTED, with(DOCKERS, "docker-ce-rootless-extras", "docker-buildx-plugin", "docker-compose-plugin"));

    /** Docker's. */
    static final AptPackages DOCKER = new AptPackages(DOCKERS, with(DISTRIBUTED, "podman-docker"));

    /** Whichever of the two are there. */
    static final AptPackages EITHER = new AptPackages(with(DISTRIBUTED, DOCKERS.toArray(String[]::new)), List.of());

    /** The states of a package that is there, or half of it. */
    private static final String STATES = "'^(installed|unpacked|half-|triggers-)'";

    private static List<String> with(List<String> names, String... more) {
        return Stream.concat(names.stream(), Stream.of(more)).toList();
    }

    /**
     * Installs packages and holds them. Held ones are let go first, or apt would find no way to what they depend on; those that are still there, since
     * nothing could be installed, are held again.
     * A removed package may leave its service masked for the one that comes. Where no systemd starts services, the package must not start its engine,
     * as Debian's policy-rc.d lets us say: the engine would hold debconf's pipe, and debconf would wait for its end.
     *
     * @param words names, or names with versions: {@code docker.io=20.10.24}
     */
    Command install(List<String> words) {
        return AptScript.of(
                """
                held=$(apt-mark showhold)
                apt-mark unhold %1$s > /dev/null 2>&1
                away=
                for package in %2$s; do
                  if dpkg-query -W -f '${db:Status-Status}' "$package" 2> /dev/null | grep -qE %4$s; then
                    apt-mark unhold "$package" > /dev/null 2>&1
                    away="$away $package-"
                  fi
                done
                policy=/usr/sbin/policy-rc.d
                if [ ! -d /run/systemd/system ] && { [ ! -e $policy ] || grep -qs '^# skep' $policy; }; then
                  printf '#!/bin/sh\\n# skep, while it installs\\nexit 101\\n' > $policy
                  chmod 755 $policy
                fi
                apt install --no-install-recommends --allow-downgrades %3$s $away
                status=$?
                if grep -qs '^# skep' $policy; then rm -f $policy; fi
                [ -z "$away" ] || systemctl unmask docker.service docker.socket containerd.service > /dev/null 2>&1
                """.formatted(String.join(" ", own), String.join(" ", others), Command.quoted(words), STATES)
                        + marked("hold", String.join(" ", own) + " $held") + "exit $status\n");
    }

    /** Downloads packages into apt's cache. Holds stay in place. */
    static Command download(List<String> words) {
        return AptScript.of("apt install --download-only --allow-downgrades --ignore-hold --allow-change-held-packages "
                + Command.quoted(words) + "\n");
    }

    /** Installs the package with RootlessKit, and what that needs for ids, a network and limits. */
    static Command rootless(String kit) {
        return AptScript.of("apt install " + kit + " uidmap slirp4netns dbus-user-session\n");
    }

    /** Lets them be upgraded by others again. */
    Command release() {
        return Command.changing("sh", "-c", marked("unhold", String.join(" ", own)));
    }

    /** Upgrades all packages but these, whoever installed them: those that nobody holds are held meanwhile. */
    Command upgradeOthers(HostFacts facts) {
        return AptScript.of(PackageScript.settled(facts) + """
                apt update -o APT::Update::Error-Mode=any || exit 1
                free=
                for package in %s; do
                  if dpkg-query -W -f '${Status}' "$package" 2> /dev/null | grep -qx 'install ok installed'; then free="$free $package"; fi
                done
                [ -z "$free" ] || apt-mark hold $free || exit 1
                apt upgrade --with-new-pkgs
                status=$?
                [ -z "$free" ] || apt-mark unhold $free
                exit $status
                """.formatted(String.join(" ", own)));
    }

    /** Removes the engine and its command, and then files. Others may use containerd and runc; purging may take the data root along. */
    Command uninstall(String... files) {
        return AptScript.of("""
                there=
                for package in %s; do
                  if dpkg-query -W -f '${db:Status-Status}' "$package" 2> /dev/null | grep -qE %s; then there="$there $package"; fi
                done
                [ -z "$there" ] || apt remove $there || exit 1
                rm -rf %s
                """.formatted(
                        own.stream().filter(name -> name.startsWith("docker")).collect(Collectors.joining(" ")),
                        STATES,
                        String.join(" ", files)));
    }

    /** Reads whether a package is there, or half of it. */
    static Command there(String name) {
        return Command.reading(
                "sh", "-c", "dpkg-query -W -f '${db:Status-Status}' " + name + " 2> /dev/null | grep -qE " + STATES);
    }

    /** Only packages that are there can be held. */
    private static String marked(String verb, String packages) {
        return """
                for package in %s; do
                  if dpkg-query -W -f '${db:Status-Status}' "$package" 2> /dev/null | grep -qx installed; then apt-mark %s "$package" > /dev/null; fi
                done
                """.formatted(packages, verb);
    }
}
