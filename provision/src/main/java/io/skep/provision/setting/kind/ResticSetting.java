package io.skep.provision.setting.kind;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.setting.core.AssumedSetting;
import io.skep.provision.setting.core.ClaimedFile;
import io.skep.provision.setting.core.FileOwner;
import io.skep.provision.setting.core.HostFile;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingControls;
import io.skep.provision.setting.core.SettingFacts;
import io.skep.provision.setting.core.SettingIntent;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.core.SettingKind.Trait;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.core.SettingProblems;
import io.skep.provision.setting.core.SettingScript;
import io.skep.provision.setting.core.UndoRecord;
import java.util.Optional;

/**
 * The restic binary, installed from an archive. Its record has the checksums of the archive and the
 * binary, and says whether skep created {@link #LINK}.
 */
public record ResticSetting(EngineSpec.SourceFile archive) implements Setting {

    public static final SettingKind KIND = SettingKind.of(
            Kinds.RESTIC,
            "restic settings",
            ResticSetting.class,
            Schema.of(
                            SettingControls.hosts(
                                    "Hosts, selected as for other settings. Default: the managers and the hosts of backed-up volumes that no other restic block lists."),
                            SettingControls.BATCH)
                    .withBlock("archive", true, false, EngineSource.FILE_SCHEMA),
            Trait.REPORTS_EFFECT,
            Trait.OWN_CONTROLS);

    private static final String PATH = "/usr/local/bin/restic";

    /**
     * A link to the binary, needed because sudo's secure_path on the RHEL family lacks
     * /usr/local/bin. It is not created where /usr/sbin is itself a link to /usr/bin, because this
     * path then belongs to the restic package.
     */
    private static final String LINK = "/usr/sbin/restic";

    /** The claim on the binary. The shell scripts hard-code this record's name. */
    private static final ClaimedFile BINARY = new ClaimedFile("restic/binary", PATH);

    public InstallerFile file() {
        return new InstallerFile(
                archive.url().known().or(archive.file()::known).orElse(""),
                archive.url().known().isPresent(),
                archive.sha256().known().orElse(""));
    }

    @Override
    public Optional<String> path() {
        return Optional.of(PATH);
    }

    @Override
    public String record(String claim) {
        return BINARY.record();
    }

    @Override
    public String script() {
        return SettingScript.load(ResticSetting.class, "restic.sh");
    }

    @Override
    public void validate(SettingProblems problems) {
        if (!problems.isUnknown("archive")) {
            EngineSource.validateFile("archive", archive)
                    .forEach(problem -> problems.require("archive", false, problem + "."));
        }
    }

    @Override
    public void query(SettingScript script, SettingIntent intent) {
        BINARY.query(script, intent);
        script.run("say_restic", PATH, file().sha256());
    }

    private boolean isInstalled(SettingFacts facts) {
        Optional<HostFile> executable =
                facts.file(PATH).filter(binary -> binary.isRegular() && (binary.mode() & 0100) != 0);
        String recorded = facts.record(BINARY.record()).text("checksums");
        return executable.isPresent()
                && recorded.equals(file().sha256() + " " + executable.get().fingerprint());
    }

    /** Returns the version of the binary, if the host has the one from this archive. */
    public Optional<String> version(SettingFacts facts) {
        return facts.first("version").filter(_ -> isInstalled(facts));
    }

    private static boolean lacksLink(SettingFacts facts) {
        return facts.file("/usr/sbin").filter(HostFile::isDirectory).isPresent()
                && facts.file(LINK).isEmpty();
    }

    @Override
    public boolean observe(SettingObservation seen) {
        seen.setInEffect(isInstalled(seen.facts()) && !lacksLink(seen.facts()));
        return seen.facts().file(PATH).isPresent();
    }

    @Override
    public void deliver(ApplyContext context, Address address, Address host, SettingFacts facts)
            throws RemoteException, InterruptedException {
        if (!facts.isSimulated() && !isInstalled(facts)) {
            new ResticDelivery(context, address, host, file()).deliver();
        }
    }

    @Override
    public void apply(SettingChange change) {
        SettingFacts facts = change.facts();
        UndoRecord record = change.record();
        if (facts.has("shadowed")) {
            change.refuse("/usr/local/sbin/restic would run instead of " + PATH);
        }
        boolean isIgnored = change.ignores(SettingKind.IN_EFFECT)
                && facts.file(PATH).isPresent()
                && record.text("checksums").startsWith(file().sha256() + " ");
        change.tidy(ResticDelivery.UPLOAD);
        if (!isInstalled(facts) && !isIgnored && BINARY.claim(change)) {
            change.makeParents(PATH, FileOwner.UNCHANGED);
            change.run("install_restic", PATH, ResticDelivery.UPLOAD, file().sha256());
        }
        if (lacksLink(facts)) {
            record.put("link");
            change.run("put_link", LINK, PATH);
        }
    }

    @Override
    public void remove(SettingChange change) {
        UndoRecord record = change.record();
        if (record.has("link")
                && HostFile.fingerprintOf(change.facts().file(LINK)).equals(HostFile.linkTo(PATH))) {
            change.run("delete_file", LINK);
        }
        // Note the present binary as skep's own, so that the plan does not report lost edits after a
        // `restic self-update`. The binary can always be installed again.
        if (BINARY.isClaimed(change)) {
            BINARY.noteAndCompare(change, HostFile.fingerprintOf(change.facts().file(PATH)));
        }
        BINARY.remove(change, Optional.empty());
    }

    @Override
    public Setting simulated() {
        return AssumedSetting.at(this, path(), file().sha256());
    }
}
