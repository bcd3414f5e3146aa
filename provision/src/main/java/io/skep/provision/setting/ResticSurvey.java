package io.skep.provision.setting;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.BackupRepository;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.bundle.Architecture;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.bundle.ResticArchive;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.resource.OnHostType;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingFacts;
import io.skep.provision.setting.kind.ResticSetting;
import io.skep.provision.setting.kind.SettingKinds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What {@link ResticCheck} needs to know besides the hosts' settings.
 *
 * @param archives what is in the local archives that a host may need
 * @param formats the format of each backup's repository, if some host's restic is old
 */
public record ResticSurvey(Map<InstallerFile, Content> archives, Map<Address, Format> formats) {
    public static final Survey<?> SURVEY = Survey.ofRefresh(ResticSurvey.class, ResticSurvey::read);

    /** The version of a repository's format. {@code ABSENT} stands for a repository that does not exist yet. */
    enum Format {
        ONE,
        TWO,
        ABSENT,
        UNKNOWN
    }

    /** The architecture of the binary in an archive, or why the archive cannot be read. */
    record Content(Optional<Architecture> architecture, Optional<String> problem) {}

    private static Optional<ResticSurvey> read(ReadContext context, SurveyScope scope) throws InterruptedException {
        SortedMap<Address, Entries> backups = scope.desired().apply(Kinds.BACKUP);
        SortedMap<Address, Entries> settings = new TreeMap<>(scope.desired().apply(Kinds.RESTIC));
        if (!backups.isEmpty()) {
            settings.putAll(scope.desired().apply(Kinds.PACKAGE));
            settings.keySet().removeIf(setting -> !ResticSettings.installsRestic(setting));
        }
        if (settings.isEmpty()) {
            return Optional.empty();
        }
        SortedMap<Address, Entries> hosts = scope.desired().apply(Kinds.HOST);
        ResticSurvey survey = new ResticSurvey(new HashMap<>(), new HashMap<>());
        List<Address> withRestic = new ArrayList<>();
        boolean anyOld = false;
        for (Map.Entry<Address, Entries> setting : settings.entrySet()) {
            Setting spec = SettingKinds.read(setting.getKey(), setting.getValue());
            Address address = OnHostType.hostOf(setting.getKey(), setting.getValue());
            Entries host = hosts.getOrDefault(address, Entries.NONE);
            Optional<SettingFacts> answer =
                    Optional.ofNullable(SettingReadings.of(context).desired().get(setting.getKey()));
            // Check both the restic that the host reports and the one that its image would provide,
            // because the plan may yet replace the host.
            anyOld |= HostRestic.of(spec, host, answer).isOld()
                    || HostRestic.of(spec, host, Optional.empty()).isOld();
            if (answer.filter(said -> isInstalled(spec, said)).isPresent()) {
                withRestic.add(address);
            } else if (spec instanceof ResticSetting archive
                    && !OpaqueValues.containsUnknown(setting.getValue().get("archive"))) {
                survey.examine(context, archive.file(), host);
            }
        }
        if (anyOld) {
            for (Map.Entry<Address, Entries> backup : backups.entrySet()) {
                survey.formats.put(backup.getKey(), format(context, backup.getKey(), backup.getValue(), withRestic));
            }
        }
        return Optional.of(survey);
    }

    private static boolean isInstalled(Setting setting, SettingFacts facts) {
        return setting instanceof ResticSetting archive ? archive.version(facts).isPresent() : facts.has("version");
    }

    /**
     * Reads a local archive's architecture into {@code archives}, once for each archive. A missing
     * archive is no problem for a simulated host, because a test's directory has no archives.
     */
    private void examine(ReadContext context, InstallerFile archive, Entries host) {
        if (archive.isUrl()
                || archives.containsKey(archive)
                || (HostOutputs.of(host).driver().equals(Optional.of("simulated"))
                        && !LocalFile.exists(context.directory(), archive.location()))) {
            return;
        }
        try (LocalFile local = ResticArchive.open(context.directory(), archive.location(), archive.sha256())) {
            archives.put(archive, new Content(ResticArchive.architecture(local.path()), Optional.empty()));
        } catch (IOException e) {
            archives.put(archive, new Content(Optional.empty(), Optional.of(String.valueOf(e.getMessage()))));
        }
    }

    private static Format format(ReadContext context, Address address, Entries values, List<Address> withRestic)
            throws InterruptedException {
        if (OpaqueValues.containsUnknown(values)) {
            return Format.UNKNOWN;
        }
        BackupSpec backup = BackupSpec.of(values);
        for (Address host : hostsToAsk(backup, OnHostType.hostOf(address, values), withRestic)) {
            try {
                return BackupRepository.on(context, backup, host)
                        .format(context)
                        .map(version -> version == 1 ? Format.ONE : Format.TWO)
                        .orElse(Format.ABSENT);
            } catch (RemoteException e) {
                context.warnNow(CHECK_SKIPPED, "the format of a repository is not known: " + e.getMessage());
            }
        }
        return Format.UNKNOWN;
    }

    /** Returns up to two hosts that have restic and can reach the repository, beginning with the volume's host. */
    private static List<Address> hostsToAsk(BackupSpec backup, Address volumeHost, List<Address> withRestic) {
        // A path or a loopback address means something else on each host.
        boolean isLocal =
                backup.repository().known().orElse("").matches("(?s)(/|local:).*|.*[:/@](localhost|127\\.).*");
        return Stream.concat(Stream.of(volumeHost), isLocal ? Stream.empty() : withRestic.stream())
                .filter(withRestic::contains)
                .distinct()
                .limit(2)
                .toList();
    }
}
