package io.skep.provision.setting;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanCheck;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.resource.OnHostType;
import io.skep.provision.setting.SettingCall.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Refuses a plan in which a setting is certain to fail or two settings conflict, and warns before a device is formatted. */
public final class SettingsCheck implements PlanCheck {

    /** The users and groups that need no warning on a host that cannot be asked yet. */
    private static final Set<String> USUAL_ACCOUNTS =
            Set.of("root", "daemon", "bin", "adm", "nobody", "nogroup", "users", "www-data", "docker");

    private record Setting(Address address, SettingKind kind, Entries values, SettingSpec spec, boolean changes) {}

    private record Finding(Severity severity, String summary, String block, String detail, String hint) {}

    @Override
    public Optional<Record> survey(ReadContext context, SurveyScope scope) {
        return context.cache().get(SettingReadings.class).map(readings -> readings);
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        SortedMap<Address, List<Setting>> byHost = new TreeMap<>();
        for (SettingKind kind : SettingKind.values()) {
            for (Address address : context.desiredAddresses(kind.keyword())) {
                context.spec(address)
                        .ifPresent(values -> byHost.computeIfAbsent(
                                        OnHostType.hostOf(address, values), _ -> new ArrayList<>())
                                .add(new Setting(
                                        address,
                                        kind,
                                        values,
                                        SettingSpec.of(values),
                                        SettingType.changesHost(context.change(address))
                                                || (context.isPending(address)
                                                        && context.change(address) instanceof Change.Update))));
            }
        }
        List<Setting> removed = new ArrayList<>();
        for (SettingKind kind : List.of(SettingKind.MOUNT, SettingKind.USER, SettingKind.UNIT)) {
            for (Address address : context.addresses(kind.keyword())) {
                if (context.change(address) instanceof Change.Delete delete) {
                    removed.add(new Setting(address, kind, delete.before(), SettingSpec.of(delete.before()), true));
                }
            }
        }
        Map<Finding, List<String>> hostsByFinding = new LinkedHashMap<>();
        byHost.forEach((host, settings) -> new HostCheck(context, host, settings, removed)
                .findings()
                .forEach(finding -> hostsByFinding
                        .computeIfAbsent(finding, _ -> new ArrayList<>())
                        .add(host.label())));
        List<Diagnostic> diagnostics = new ArrayList<>();
        hostsByFinding.forEach((finding, hosts) -> {
            Diagnostic error = Diagnostic.error(
                            finding.summary(),
                            finding.block() + " on " + Wording.list(hosts, 5) + ": " + finding.detail())
                    .withHint(finding.hint());
            diagnostics.add(finding.severity() == Severity.ERROR ? error : error.asWarning());
        });
        return diagnostics;
    }

    private record HostCheck(PlanContext context, Address host, List<Setting> settings, List<Setting> removed) {

        List<Finding> findings() {
            List<Finding> findings = new ArrayList<>();
            Map<String, Setting> claimed = new HashMap<>();
            for (Setting setting : settings) {
                // Packages may overlap, and a mount point may have its owner set.
                String space = setting.kind() == SettingKind.DIRECTORY
                                || setting.kind() == SettingKind.SWAP
                                || setting.kind() == SettingKind.RESTIC
                        ? "FILE"
                        : setting.kind().name();
                for (String claim : setting.kind() == SettingKind.PACKAGE
                        ? List.<String>of()
                        : setting.spec().claims(setting.kind())) {
                    Setting other = claimed.putIfAbsent(space + " " + claim, setting);
                    if (other != null) {
                        findings.add(finding(
                                Severity.ERROR,
                                "Conflicting settings",
                                setting,
                                claim + " is also managed by " + describe(other) + ".",
                                "Remove one of them, or give them different hosts."));
                    }
                }
                settings.stream()
                        .filter(other -> editsFile(other, setting))
                        .forEach(other -> findings.add(finding(
                                Severity.ERROR,
                                "Conflicting settings",
                                setting,
                                describe(other) + " edits this file too.",
                                "Remove one of them.")));
                if (setting.changes()) {
                    check(setting, findings);
                }
                checkRemovals(setting, findings);
                if (!setting.changes()
                        && context.survey(SettingReadings.class)
                                .filter(readings -> readings.unrecorded().contains(setting.address()))
                                .isPresent()) {
                    findings.add(
                            finding(
                                    Severity.WARNING,
                                    "Ignored content is not recorded yet",
                                    setting,
                                    "the state does not say that its content is ignored, so removing the block now would discard that content.",
                                    "Run `skep apply -refresh-only`, which changes no host. Any apply that has changes records it too."));
                }
            }
            return findings.stream().distinct().toList();
        }

        private static boolean editsFile(Setting other, Setting file) {
            String path = file.kind() == SettingKind.FILE ? file.spec().path().orElse("") : "";
            return other.kind() == SettingKind.USER
                    ? !other.spec().keys().isEmpty()
                            && path.endsWith("/" + other.spec().name().orElse("") + "/.ssh/authorized_keys")
                    : path.equals("/etc/fstab")
                            && (other.kind() == SettingKind.MOUNT || other.kind() == SettingKind.SWAP);
        }

        /** Warns if the plan takes away a mount, user or unit that a remaining setting uses. */
        private void checkRemovals(Setting setting, List<Finding> findings) {
            SettingSpec spec = setting.spec();
            for (Setting gone : removed) {
                String subject = gone.spec().subject(gone.kind()).orElse("");
                boolean used = switch (gone.kind()) {
                    case MOUNT ->
                        spec.path()
                                .filter(path -> path.startsWith(subject + "/"))
                                .isPresent();
                    case USER -> spec.owner().equals(Optional.of(subject));
                    default ->
                        Stream.concat(spec.restart().stream(), spec.reload().stream())
                                .map(SettingSpec::unit)
                                .anyMatch(subject::equals);
                };
                if (used && gone.spec().hostAddress().equals(host)) {
                    findings.add(finding(
                            Severity.WARNING,
                            "Setting uses something that the plan removes",
                            setting,
                            "it uses " + subject + ", but " + gone.address().block() + " is removed.",
                            "Change or remove this block too, or keep the other."));
                }
            }
        }

        private void check(Setting setting, List<Finding> findings) {
            SettingProblems.of(setting.kind(), setting.values())
                    .values()
                    .forEach(problem -> findings.add(finding(
                            Severity.ERROR,
                            "Invalid " + setting.kind().keyword(),
                            setting,
                            problem,
                            "Correct the block.")));
            if (context.observed(setting.address()) instanceof Observed.Unreachable(String reason, var _)
                    && !(context.change(host) instanceof Change.Replace)) {
                findings.add(new Finding(
                        Severity.WARNING,
                        "Settings were not compared with the host",
                        "The plan does not show what is already",
                        reason + ".",
                        "To see what the settings would overwrite, plan again when the host responds."));
            }
            Optional<Answer> answer = context.survey(SettingReadings.class)
                    .map(readings -> readings.desired().get(setting.address()))
                    .filter(_ -> !(context.change(host) instanceof Change.Replace));
            if (answer.isEmpty()) {
                Stream.concat(
                                setting.spec().owner().map("user "::concat).stream(),
                                setting.spec().group().map("group "::concat).stream())
                        .filter(account ->
                                !account.matches(".* \\d+") && !USUAL_ACCOUNTS.contains(account.split(" ", 2)[1]))
                        .filter(account -> !isProvided(account) && !mayBeProvided(setting, account))
                        .forEach(
                                account -> findings.add(
                                        finding(
                                                Severity.WARNING,
                                                "Owner may not exist",
                                                setting,
                                                "no block creates the " + account
                                                        + ", and skep cannot ask the host yet.",
                                                "Unless the host's image has it, correct the name, add a user block or use a numeric ID.")));
                return;
            }
            answer.get()
                    .all("problem")
                    .forEach(problem -> findings.add(finding(
                            Severity.ERROR,
                            "Setting cannot be applied",
                            setting,
                            problem + ".",
                            "Correct the block, or fix the host.")));
            answer.get().all("missing").stream()
                    .filter(thing -> !isProvided(thing))
                    .forEach(thing -> findings.add(
                            mayBeProvided(setting, thing)
                                    ? finding(
                                            Severity.WARNING,
                                            "Setting needs something that does not exist yet",
                                            setting,
                                            "there is no " + thing + ".",
                                            "Unless a package or command of this plan provides it, correct the block.")
                                    : finding(
                                            Severity.ERROR,
                                            "Setting cannot be applied",
                                            setting,
                                            "there is no " + thing + ".",
                                            "Correct the block, or add one that provides it.")));
            if (answer.get().has("another_disk")) {
                findings.add(finding(
                        Severity.WARNING,
                        "Mount gets another disk",
                        setting,
                        setting.spec().device().orElse("") + " is not the disk that skep mounted at "
                                + setting.spec().path().orElse("") + ", and takes its place.",
                        "Device names can change at boot. To keep the disk, set device to its UUID in /etc/fstab."));
            }
            if (answer.get().has("formats")) {
                findings.add(finding(
                        Severity.WARNING,
                        "Device will be formatted",
                        setting,
                        setting.spec().device().orElse("") + " is blank, and gets a new "
                                + setting.spec().type().orElse("") + " file system.",
                        "If it should hold data, check the device before you apply."));
            }
        }

        /** Returns whether a block names the thing, which is a noun and a name, such as {@code user ann}. */
        private boolean isProvided(String thing) {
            String name = thing.substring(thing.indexOf(' ') + 1);
            return (thing.equals("group docker") && context.spec(host.engine()).isPresent())
                    || settings.stream().anyMatch(other -> {
                        String subject = other.spec().subject(other.kind()).orElse("\0");
                        return switch (other.kind()) {
                            case USER -> thing.matches("(user|group) .*") && subject.equals(name);
                            case UNIT ->
                                thing.equals("unit " + subject)
                                        && other.values().entries().containsKey(SettingKind.CONTENT);
                            case FILE ->
                                subject.equals(name)
                                        || (thing.startsWith("unit ")
                                                && subject.matches(".*/(systemd/system|init\\.d)/[^/]*")
                                                && SettingSpec.unit(subject.substring(subject.lastIndexOf('/') + 1))
                                                        .equals(name));
                            case DIRECTORY, MOUNT -> thing.equals("directory " + subject);
                            case PACKAGE ->
                                other.spec().names().contains(name.replaceFirst("\\.service$", "")) && other.changes();
                            case RESTIC, SYSCTL, SWAP, COMMAND -> false;
                        };
                    });
        }

        private boolean mayBeProvided(Setting setting, String thing) {
            return thing.startsWith("device ")
                    ? !(context.change(host) instanceof Change.NoOp || context.change(host) instanceof Change.Create)
                            || runs(SettingKind.COMMAND, setting)
                    : runs(SettingKind.PACKAGE, setting)
                            || runs(SettingKind.COMMAND, setting)
                            || (thing.startsWith("kernel ") && context.change(host.engine()) instanceof Change.Create);
        }

        private boolean runs(SettingKind kind, Setting except) {
            return settings.stream()
                    .anyMatch(other -> other.kind() == kind && other.changes() && !other.equals(except));
        }

        private Finding finding(Severity severity, String summary, Setting setting, String detail, String hint) {
            return new Finding(severity, summary, describe(setting), detail, hint);
        }

        private String describe(Setting setting) {
            return setting.address().block()
                    + context.location(setting.address())
                            .map(location -> " (" + location + ")")
                            .orElse("");
        }
    }
}
