package io.skep.provision.audit;

import java.util.List;
import java.util.function.Predicate;

/**
 * The controls in sections 5 and 6 of the CIS benchmark: container runtime settings, and cleanup of unused images and
 * containers.
 */
final class ContainerControls {

    private static final String REVIEW_AUDIT_LOG = "review the auditd log (requires 1.1.3 to pass)";

    /** This file exists if the host's kernel uses SELinux, whether or not the engine does. */
    private static final String SELINUX_ENFORCE_FILE = "/sys/fs/selinux/enforce";

    static final List<CisControl> ALL = List.of(
            CisControl.forEngine(
                    "5.1",
                    "Swarm mode is disabled unless it is needed",
                    facts -> facts.isInSwarm()
                            ? ControlResult.notApplicable("the host is a swarm node")
                            : ControlResult.pass("swarm mode is disabled")),
            CisControl.forEngine(
                    "5.2",
                    "Containers have an AppArmor profile",
                    facts -> facts.hasSecurityOption("name=apparmor")
                            ? checkContainers(
                                    facts,
                                    "no profile",
                                    container -> List.of("", "unconfined").contains(container.apparmor()))
                            : ControlResult.notApplicable("AppArmor is not enabled on the host")),
            CisControl.forEngine("5.3", "Containers have SELinux labels", ContainerControls::checkSelinux),
            forContainers(
                    "5.4",
                    "Containers have only the default capabilities",
                    "extra capabilities",
                    ContainerInspection::hasExtraCapabilities),
            forContainers("5.5", "Containers are not privileged", "privileged", ContainerInspection::isPrivileged),
            forContainers(
                    "5.6",
                    "Containers do not mount host system directories",
                    "system directory mounted",
                    ContainerInspection::mountsSystemDirectory),
            CisControl.forEngine(
                    "5.7",
                    "Containers do not run an SSH server",
                    facts -> checkContainers(
                            facts,
                            "running sshd",
                            container -> facts.sshContainerIds().contains(container.id()))),
            forContainers(
                    "5.8",
                    "Containers do not publish ports below 1024",
                    "privileged port published",
                    ContainerInspection::publishesPrivilegedPort),
            CisControl.manual(
                    "5.9",
                    "Containers expose only the ports they need",
                    "review the ports in `skep ps` and `docker ps`"),
            forContainers(
                    "5.10",
                    "Containers do not use the host network",
                    "on the host network",
                    container -> container.host().networkMode().equals("host") || container.isOnNetwork("host")),
            forContainers(
                    "5.11",
                    "Containers have a memory limit",
                    "no limit",
                    container -> container.host().memory() == 0),
            forContainers(
                    "5.12",
                    "Containers have CPU shares or a CPU limit",
                    "no shares or limit",
                    ContainerInspection::hasUnlimitedCpu),
            forContainers(
                    "5.13",
                    "Containers have a read-only root file system",
                    "writable",
                    container -> !container.host().readonlyRootfs()),
            forContainers(
                    "5.14",
                    "Published ports are bound to a specific address",
                    "bound to all addresses",
                    ContainerInspection::publishesOnAllAddresses),
            forContainers(
                    "5.15",
                    "Failed containers restart at most five times",
                    "more restarts allowed",
                    ContainerInspection::exceedsRestartLimit),
            forContainers(
                    "5.16",
                    "Containers do not share the host's PID namespace",
                    "in the host PID namespace",
                    container -> container.host().pidMode().equals("host")),
            forContainers(
                    "5.17",
                    "Containers do not share the host's IPC namespace",
                    "in the host IPC namespace",
                    container -> container.host().ipcMode().equals("host")),
            forContainers(
                    "5.18",
                    "Containers have no access to host devices",
                    "with host devices",
                    ContainerInspection::hasDevices),
            CisControl.manual(
                    "5.19",
                    "Containers override the default ulimits only where needed",
                    "the right limits depend on your workloads"),
            forContainers(
                    "5.20",
                    "Mounts do not use shared propagation",
                    "shared mount",
                    ContainerInspection::hasSharedMount),
            forContainers(
                    "5.21",
                    "Containers do not share the host's UTS namespace",
                    "in the host UTS namespace",
                    container -> container.host().utsMode().equals("host")),
            CisControl.forEngine("5.22", "Containers have a seccomp profile", facts -> {
                boolean enabledByDefault = DaemonControls.hasDefaultSeccompProfile(facts);
                return checkContainers(
                        facts, "seccomp disabled", container -> container.isSeccompDisabled(enabledByDefault));
            }),
            CisControl.manual("5.23", "`docker exec --privileged` is not used", REVIEW_AUDIT_LOG),
            CisControl.manual("5.24", "`docker exec --user=root` is not used", REVIEW_AUDIT_LOG),
            forContainers(
                    "5.25",
                    "Containers use the default cgroup parent",
                    "custom cgroup parent",
                    container -> !container.host().cgroupParent().isEmpty()),
            CisControl.forEngine("5.26", "Containers cannot gain new privileges", facts -> {
                boolean enabledByDefault = facts.setting("no-new-privileges")
                        .filter("true"::equals)
                        .isPresent();
                return checkContainers(
                        facts,
                        "can gain privileges",
                        container -> facts.escalatableContainerIds().contains(container.id())
                                || container.hasSecurityOption("no-new-privileges=false")
                                || (!enabledByDefault && !container.hasSecurityOption("no-new-privileges")));
            }),
            forContainers(
                    "5.27",
                    "Containers have a health check",
                    "no health check",
                    container -> !container.health() && !container.isKeeper()),
            CisControl.manual(
                    "5.28",
                    "Containers run the latest version of their image",
                    "run `docker pull` to check for a newer image"),
            forContainers(
                    "5.29",
                    "Containers have a PIDs limit",
                    "no limit",
                    container -> container.host().pidsLimit() <= 0),
            forContainers(
                    "5.30",
                    "Containers do not use the default bridge network",
                    "on the default bridge",
                    container -> container.isOnNetwork("bridge")),
            forContainers(
                    "5.31",
                    "Containers do not share the host's user namespace",
                    "in the host user namespace",
                    container -> container.host().usernsMode().equals("host")),
            forContainers(
                    "5.32",
                    "Containers do not mount the Docker socket",
                    "socket mounted",
                    ContainerInspection::mountsDockerSocket),
            CisControl.manual("6.1", "Unused images are removed", "run `docker image prune -a` to remove them"),
            CisControl.manual("6.2", "Unused containers are removed", "run `docker container prune` to remove them"));

    private ContainerControls() {}

    /** Creates a control that fails if any running container matches the predicate. */
    static CisControl forContainers(
            String number, String title, String problem, Predicate<ContainerInspection> violates) {
        return CisControl.forEngine(number, title, facts -> checkContainers(facts, problem, violates));
    }

    /** Checks SELinux confinement. If the host has SELinux but the engine does not use it, every container fails. */
    private static ControlResult checkSelinux(AuditFacts facts) {
        boolean engineUsesSelinux = facts.hasSecurityOption("name=selinux");
        return engineUsesSelinux || facts.path(SELINUX_ENFORCE_FILE).isPresent()
                ? checkContainers(
                        facts,
                        "no SELinux label",
                        container -> !engineUsesSelinux || container.hasSecurityOption("label=disable"))
                : ControlResult.notApplicable("SELinux is not enabled on the host");
    }

    private static ControlResult checkContainers(
            AuditFacts facts, String problem, Predicate<ContainerInspection> violates) {
        List<String> violators = facts.containers().stream()
                .filter(violates)
                .map(ContainerInspection::displayName)
                .toList();
        if (facts.containers().isEmpty()) {
            return ControlResult.notApplicable("no containers are running");
        }
        return violators.isEmpty()
                ? ControlResult.pass(
                        "all running containers comply (" + facts.containers().size() + ")")
                : ControlResult.fail(problem + ": " + ControlResult.abbreviate(violators));
    }
}
