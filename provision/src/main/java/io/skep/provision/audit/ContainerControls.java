package io.skep.provision.audit;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.function.Predicate;

/**
 * The controls in sections 5 and 6 of the CIS benchmark: container runtime settings, and cleanup of unused images and
 * containers.
 */
final class ContainerControls {

    private static final String WATCHED = "review the auditd log (requires 1.1.3 to pass)";

    /** This file exists if the host's kernel uses SELinux, whether or not the engine does. */
    private static final String SELINUX = "/sys/fs/selinux/enforce";

    static final List<CisControl> ALL = List.of(
            CisControl.engine(
                    "5.1",
                    "Swarm mode is disabled unless it is needed",
                    sight -> sight.inSwarm() ? ControlResult.none("the host is a swarm node") : ControlResult.pass("swarm mode is disabled")),
            CisControl.engine(
                    "5.2",
                    "Containers have an AppArmor profile",
                    sight -> sight.guards("name=apparmor")
                            ? judged(
                                    sight,
                                    "no profile",
                                    each -> Values.textOf(each, "apparmor")
                                            .filter(profile -> !profile.isEmpty() && !profile.equals("unconfined"))
                                            .isEmpty())
                            : ControlResult.none("AppArmor is not enabled on the host")),
            CisControl.engine("5.3", "Containers have SELinux labels", ContainerControls::labelled),
            none("5.4", "Containers have only the default capabilities", "extra capabilities", ContainerInspection::isMoreCapable),
            none("5.5", "Containers are not privileged", "privileged", ContainerInspection::isPrivileged),
            none("5.6", "Containers do not mount host system directories", "system directory mounted", ContainerInspection::mountsTheHost),
            CisControl.engine(
                    "5.7",
                    "Containers do not run an SSH server",
                    sight -> judged(sight, "running sshd", each -> sight.shells().contains(ContainerInspection.id(each)))),
            none("5.8", "Containers do not publish ports below 1024", "privileged port published", ContainerInspection::publishesPrivileged),
            CisControl.byHand("5.9", "Containers expose only the ports they need", "review the ports in `skep ps` and `docker ps`"),
            none(
                    "5.10",
                    "Containers do not use the host network",
                    "on the host network",
                    each -> ContainerInspection.shares(each, "NetworkMode") || ContainerInspection.isIn(each, "host")),
            none(
                    "5.11",
                    "Containers have a memory limit",
                    "no limit",
                    each -> ContainerInspection.number(each, "Memory") == 0),
            none("5.12", "Containers have CPU shares or a CPU limit", "no shares or limit", ContainerInspection::isUnlimitedInCpu),
            none(
                    "5.13",
                    "Containers have a read-only root file system",
                    "writable",
                    each -> !ContainerInspection.is(each, "ReadonlyRootfs")),
            none("5.14", "Published ports are bound to a specific address", "bound to all addresses", ContainerInspection::publishesEverywhere),
            none(
                    "5.15",
                    "Failed containers restart at most five times",
                    "more restarts allowed",
                    ContainerInspection::restartsForEver),
            none(
                    "5.16",
                    "Containers do not share the host's PID namespace",
                    "in the host PID namespace",
                    each -> ContainerInspection.shares(each, "PidMode")),
            none(
                    "5.17",
                    "Containers do not share the host's IPC namespace",
                    "in the host IPC namespace",
                    each -> ContainerInspection.shares(each, "IpcMode")),
            none("5.18", "Containers have no access to host devices", "with host devices", ContainerInspection::hasDevices),
            CisControl.byHand(
                    "5.19",
                    "Containers override the default ulimits only where needed",
                    "the right limits depend on your workloads"),
            none("5.20", "Mounts do not use shared propagation", "shared mount", ContainerInspection::sharesMounts),
            none(
                    "5.21",
                    "Containers do not share the host's UTS namespace",
                    "in the host UTS namespace",
                    each -> ContainerInspection.shares(each, "UTSMode")),
            CisControl.engine("5.22", "Containers have a seccomp profile", sight -> {
                boolean usual = DaemonControls.filters(sight);
                return judged(sight, "seccomp disabled", each -> ContainerInspection.isUnfiltered(each, usual));
            }),
            CisControl.byHand("5.23", "`docker exec --privileged` is not used", WATCHED),
            CisControl.byHand("5.24", "`docker exec --user=root` is not used", WATCHED),
            none(
                    "5.25",
                    "Containers use the default cgroup parent",
                    "custom cgroup parent",
                    each -> Values.textOf(Values.entriesOf(each, "host"), "CgroupParent")
                            .filter(group -> !group.isEmpty())
                            .isPresent()),
            CisControl.engine("5.26", "Containers cannot gain new privileges", sight -> {
                boolean usual = sight.setting("no-new-privileges")
                        .filter("true"::equals)
                        .isPresent();
                return judged(
                        sight,
                        "can gain privileges",
                        each -> sight.free().contains(ContainerInspection.id(each))
                                || ContainerInspection.secured(each, "no-new-privileges=false")
                                || (!usual && !ContainerInspection.secured(each, "no-new-privileges")));
            }),
            none(
                    "5.27",
                    "Containers have a health check",
                    "no health check",
                    each -> !Values.boolOf(each, "health").orElse(false)),
            CisControl.byHand(
                    "5.28",
                    "Containers run the latest version of their image",
                    "run `docker pull` to check for a newer image"),
            none(
                    "5.29",
                    "Containers have a PIDs limit",
                    "no limit",
                    each -> ContainerInspection.number(each, "PidsLimit") <= 0),
            none("5.30", "Containers do not use the default bridge network", "on the default bridge", each -> ContainerInspection.isIn(each, "bridge")),
            none(
                    "5.31",
                    "Containers do not share the host's user namespace",
                    "in the host user namespace",
                    each -> ContainerInspection.shares(each, "UsernsMode")),
            none("5.32", "Containers do not mount the Docker socket", "socket mounted", ContainerInspection::mountsTheSocket),
            CisControl.byHand("6.1", "Unused images are removed", "run `docker image prune -a` to remove them"),
            CisControl.byHand("6.2", "Unused containers are removed", "run `docker container prune` to remove them"));

    private ContainerControls() {}

    /** Creates a control that fails if any running container matches the predicate. */
    static CisControl none(String number, String title, String what, Predicate<Entries> wrong) {
        return CisControl.engine(number, title, sight -> judged(sight, what, wrong));
    }

    /** Checks SELinux confinement. If the host has SELinux but the engine does not use it, every container fails. */
    private static ControlResult labelled(AuditFacts sight) {
        boolean used = sight.guards("name=selinux");
        return used || sight.path(SELINUX).isPresent()
                ? judged(sight, "no SELinux label", each -> !used || ContainerInspection.secured(each, "label=disable"))
                : ControlResult.none("SELinux is not enabled on the host");
    }

    private static ControlResult judged(AuditFacts sight, String what, Predicate<Entries> wrong) {
        List<String> names =
                sight.containers().stream().filter(wrong).map(ContainerInspection::name).toList();
        if (sight.containers().isEmpty()) {
            return ControlResult.none("no containers are running");
        }
        return names.isEmpty()
                ? ControlResult.pass("all running containers comply (" + sight.containers().size() + ")")
                : ControlResult.fail(what + ": " + AbbreviatedList.of(names));
    }
}
