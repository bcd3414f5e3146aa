package io.skep.provision.audit;

import io.skep.provision.audit.AuditFacts.FilePermissions;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** The controls in section 3 of the CIS benchmark: the ownership and permissions of the engine's files. */
final class FileControls {

    private static final String ROOT = "root:root";
    private static final String REGISTRY_CERTS_DIRECTORY = "/etc/docker/certs.d/";

    static final List<CisControl> ALL = List.of(
            ownerControl("3.1", "docker.service", ROOT),
            modeControl("3.2", "docker.service", 0644),
            ownerControl("3.3", "docker.socket", ROOT),
            modeControl("3.4", "docker.socket", 0644),
            ownerControl("3.5", "/etc/docker", ROOT),
            modeControl("3.6", "/etc/docker", 0755),
            registryCertsControl(
                    "3.7",
                    "are owned by root:root",
                    permissions -> permissions.owner().equals(ROOT)),
            registryCertsControl("3.8", "have mode 444 or stricter", permissions -> isWithinMode(permissions, 0444)),
            tlsFileControl("3.9", "CA certificate", "tlscacert", ownedBy(ROOT)),
            tlsFileControl("3.10", "CA certificate", "tlscacert", modeAtMost(0444)),
            tlsFileControl("3.11", "server certificate", "tlscert", ownedBy(ROOT)),
            tlsFileControl("3.12", "server certificate", "tlscert", modeAtMost(0444)),
            tlsFileControl("3.13", "private key", "tlskey", ownedBy(ROOT)),
            tlsFileControl("3.14", "private key", "tlskey", modeAtMost(0400)),
            ownerControl("3.15", "/run/docker.sock", "root:docker"),
            modeControl("3.16", "/run/docker.sock", 0660),
            ownerControl("3.17", "/etc/docker/daemon.json", ROOT),
            modeControl("3.18", "/etc/docker/daemon.json", 0644),
            ownerControl("3.19", "/etc/default/docker", ROOT),
            modeControl("3.20", "/etc/default/docker", 0644),
            modeControl("3.21", "/etc/sysconfig/docker", 0644),
            ownerControl("3.22", "/etc/sysconfig/docker", ROOT),
            ownerControl("3.23", "/run/containerd/containerd.sock", ROOT),
            modeControl("3.24", "/run/containerd/containerd.sock", 0660));

    /** A requirement for a file: its wording in the control's title, and the function that checks it. */
    private record FileRequirement(String description, Function<FilePermissions, ControlResult> evaluator) {}

    private FileControls() {}

    private static FileRequirement ownedBy(String owner) {
        return new FileRequirement(
                "is owned by " + owner,
                permissions ->
                        ControlResult.of(permissions.owner().equals(owner), "the owner is " + permissions.owner()));
    }

    private static FileRequirement modeAtMost(int maxMode) {
        return new FileRequirement(
                "has mode " + Integer.toOctalString(maxMode) + " or stricter",
                permissions -> ControlResult.of(
                        isWithinMode(permissions, maxMode),
                        "the mode is " + Integer.toOctalString(permissions.mode())));
    }

    private static boolean isWithinMode(FilePermissions permissions, int maxMode) {
        return (permissions.mode() & ~maxMode) == 0;
    }

    private static CisControl ownerControl(String number, String name, String owner) {
        return fileControl(number, name, ownedBy(owner));
    }

    private static CisControl modeControl(String number, String name, int maxMode) {
        return fileControl(number, name, modeAtMost(maxMode));
    }

    private static CisControl fileControl(String number, String name, FileRequirement requirement) {
        return CisControl.of(
                number,
                name + " " + requirement.description(),
                facts -> facts.permissions(name)
                        .map(requirement.evaluator())
                        .orElse(ControlResult.notApplicable("the file does not exist")));
    }

    private static CisControl tlsFileControl(
            String number, String fileDescription, String key, FileRequirement requirement) {
        return CisControl.of(
                number,
                "The engine's " + fileDescription + " " + requirement.description(),
                facts -> facts.setting(key)
                        .map(path -> facts.permissions(path)
                                .map(requirement.evaluator())
                                .orElse(ControlResult.manual("the audit did not inspect " + path)))
                        .orElse(ControlResult.notApplicable("not configured")));
    }

    private static CisControl registryCertsControl(
            String number, String description, Predicate<FilePermissions> complies) {
        return CisControl.of(number, "Registry certificates " + description, facts -> {
            List<String> violators = facts.files().entrySet().stream()
                    .filter(file ->
                            file.getKey().startsWith(REGISTRY_CERTS_DIRECTORY) && !complies.test(file.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            boolean hasCertificates =
                    facts.files().keySet().stream().anyMatch(path -> path.startsWith(REGISTRY_CERTS_DIRECTORY));
            return hasCertificates
                    ? ControlResult.of(
                            violators.isEmpty(),
                            violators.isEmpty()
                                    ? "all certificates comply"
                                    : "not compliant: " + ControlResult.abbreviate(violators))
                    : ControlResult.notApplicable("no registry certificates are installed");
        });
    }
}
