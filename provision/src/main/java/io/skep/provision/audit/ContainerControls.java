package io.skep.provision.audit;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.function.Predicate;

/** Sections 5 and 6: containers that run, and what gathers on a host. */
final class ContainerControls {

    private static final String WATCHED = "auditd's records tell, where 1.1.3 passes";

    /** There where the host's kernel uses it, whether the engine does or not. */
    private static final String SELINUX = "/sys/fs/selinux/enforce";

    static final List<CisControl> ALL = List.of(
            CisControl.engine(
                    "5.1",
                    "Swarm mode is off where nobody needs it",
                    sight -> sight.inSwarm() ? ControlResult.none("it is a node of a swarm") : ControlResult.pass("it is off")),
            CisControl.engine(
                    "5.2",
                    "Containers are confined by AppArmor",
                    sight -> sight.guards("name=apparmor")
                            ? judged(
                                    sight,
                                    "without a profile",
                                    each -> Values.textOf(each, "apparmor")
                                            .filter(profile -> !profile.isEmpty() && !profile.equals("unconfined"))
                                            .isEmpty())
                            : ControlResult.none("the host has no AppArmor")),
            CisControl.engine("5.3", "Containers are confined by SELinux", ContainerControls::labelled),
            none("5.4", "Containers have no more than the usual capabilities", "more", ContainerInspection::isMoreCapable),
            none("5.5", "No container is privileged", "privileged", ContainerInspection::isPrivileged),
            none("5.6", "No container has the host's own folders", "mounted", ContainerInspection::mountsTheHost),
            CisControl.engine(
                    "5.7",
                    "No SSH server runs in a container",
                    sight -> judged(sight, "with one", each -> sight.shells().contains(ContainerInspection.id(each)))),
            none("5.8", "No port below 1024 is published", "published", ContainerInspection::publishesPrivileged),
            CisControl.byHand("5.9", "Only needed ports are open", "skep ps and docker ps list them"),
            none(
                    "5.10",
                    "No container is in the host's network",
                    "in it",
                    each -> ContainerInspection.shares(each, "NetworkMode") || ContainerInspection.isIn(each, "host")),
            none(
                    "5.11",
                    "The memory of containers is limited",
                    "unlimited",
                    each -> ContainerInspection.number(each, "Memory") == 0),
            none("5.12", "Containers have shares or limits of CPU", "without", ContainerInspection::isUnlimitedInCpu),
            none(
                    "5.13",
                    "The root file system of containers is read-only",
                    "writable",
                    each -> !ContainerInspection.is(each, "ReadonlyRootfs")),
            none("5.14", "Ports are published on one address", "on all", ContainerInspection::publishesEverywhere),
            none(
                    "5.15",
                    "A container that fails is started five times at most",
                    "for ever",
                    ContainerInspection::restartsForEver),
            none(
                    "5.16",
                    "No container sees the host's processes",
                    "sees them",
                    each -> ContainerInspection.shares(each, "PidMode")),
            none(
                    "5.17",
                    "No container shares the host's memory segments",
                    "shares them",
                    each -> ContainerInspection.shares(each, "IpcMode")),
            none("5.18", "No container has devices of the host", "has some", ContainerInspection::hasDevices),
            CisControl.byHand(
                    "5.19",
                    "Containers have limits (ulimits) of their own where needed",
                    "only you know what they need"),
            none("5.20", "No mount is shared back with the host", "shared", ContainerInspection::sharesMounts),
            none(
                    "5.21",
                    "No container shares the host's name",
                    "shares it",
                    each -> ContainerInspection.shares(each, "UTSMode")),
            CisControl.engine("5.22", "The filter of system calls is on", sight -> {
                boolean usual = DaemonControls.filters(sight);
                return judged(sight, "off", each -> ContainerInspection.isUnfiltered(each, usual));
            }),
            CisControl.byHand("5.23", "Nobody runs docker exec --privileged", WATCHED),
            CisControl.byHand("5.24", "Nobody runs docker exec --user=root", WATCHED),
            none(
                    "5.25",
                    "Containers are in the usual control group",
                    "elsewhere",
                    each -> Values.textOf(Values.entriesOf(each, "host"), "CgroupParent")
                            .filter(group -> !group.isEmpty())
                            .isPresent()),
            CisControl.engine("5.26", "No container can get new privileges", sight -> {
                boolean usual = sight.setting("no-new-privileges")
                        .filter("true"::equals)
                        .isPresent();
                return judged(
                        sight,
                        "can",
                        each -> sight.free().contains(ContainerInspection.id(each))
                                || ContainerInspection.secured(each, "no-new-privileges=false")
                                || (!usual && !ContainerInspection.secured(each, "no-new-privileges")));
            }),
            none(
                    "5.27",
                    "The health of containers is checked",
                    "not checked",
                    each -> !Values.boolOf(each, "health").orElse(false)),
            CisControl.byHand(
                    "5.28",
                    "Containers are of the newest version of their image",
                    "docker pull tells whether there is a newer one"),
            none(
                    "5.29",
                    "The number of processes of containers is limited",
                    "unlimited",
                    each -> ContainerInspection.number(each, "PidsLimit") <= 0),
            none("5.30", "No container is in the default bridge", "in it", each -> ContainerInspection.isIn(each, "bridge")),
            none(
                    "5.31",
                    "No container shares the host's users",
                    "shares them",
                    each -> ContainerInspection.shares(each, "UsernsMode")),
            none("5.32", "No container has the engine's socket", "has it", ContainerInspection::mountsTheSocket),
            CisControl.byHand("6.1", "Images that nobody uses are removed", "docker image prune -a removes them"),
            CisControl.byHand("6.2", "Containers that nobody uses are removed", "docker container prune removes them"));

    private ContainerControls() {}

    /** One that fails where anything is wrong with any container. */
    static CisControl none(String number, String title, String what, Predicate<Entries> wrong) {
        return CisControl.engine(number, title, sight -> judged(sight, what, wrong));
    }

    /** Where the host has SELinux and the engine does not use it, no container is confined. */
    private static ControlResult labelled(AuditFacts sight) {
        boolean used = sight.guards("name=selinux");
        return used || sight.path(SELINUX).isPresent()
                ? judged(sight, "not labelled", each -> !used || ContainerInspection.secured(each, "label=disable"))
                : ControlResult.none("the host has no SELinux");
    }

    private static ControlResult judged(AuditFacts sight, String what, Predicate<Entries> wrong) {
        List<String> names =
                sight.containers().stream().filter(wrong).map(ContainerInspection::name).toList();
        if (sight.containers().isEmpty()) {
            return ControlResult.none("no container runs");
        }
        return names.isEmpty()
                ? ControlResult.pass("so are all " + sight.containers().size())
                : ControlResult.fail(what + ": " + AbbreviatedList.of(names));
    }
}
