package io.skep.provision.setting.kind;

import static io.skep.plans.schema.Attribute.required;
import static io.skep.provision.setting.core.SettingKind.TEXT;

import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.provision.setting.core.AssumedSetting;
import io.skep.provision.setting.core.FileOwner;
import io.skep.provision.setting.core.HostFile;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingIntent;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.core.SettingKind.Trait;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.core.SettingProblems;
import io.skep.provision.setting.core.SettingScript;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The {@code download} block: a file that the host fetches from a URL. skep compares the file by its checksum, so the
 * file's content is in neither a plan nor the state.
 */
record DownloadSetting(
        Optional<String> path,
        Optional<String> url,
        Optional<String> sha256,
        Optional<String> owner,
        Optional<String> group,
        Optional<String> mode)
        implements ClaimedFileSetting {

    /**
     * The block's definition. A download can take minutes, so it runs {@link Trait#DETACHED} from the SSH connection.
     * {@code controlledBy} marks {@code url} as a field that only says how to get the file, so a new URL with the same
     * checksum changes nothing on the host.
     */
    static final SettingKind KIND = SettingKind.of(
                    Kinds.DOWNLOAD,
                    "downloads",
                    DownloadSetting.class,
                    Schema.of(
                                    required("path", TEXT, "The file. Missing parents are created.")
                                            .replacing(),
                                    required("url", TEXT, "Where the host fetches it, with curl or wget."),
                                    required(
                                            "sha256",
                                            TEXT,
                                            "Its checksum. The host fetches it if the file has another."))
                            .withAttributes(FileOwner.fields("\"0644\"")),
                    Trait.DETACHED)
            .normalizedBy(FileOwner::normalize)
            .controlledBy("url");

    private FileOwner ownership() {
        return new FileOwner(owner, group, mode);
    }

    @Override
    public String script() {
        return SettingScript.load(DownloadSetting.class, "download.sh");
    }

    @Override
    public void validate(SettingProblems problems) {
        ownership().validate(problems);
        problems.match("url", url.stream(), PackageRepository.URL, "a URL without credentials");
        problems.match("sha256", sha256.stream(), "\\p{XDigit}{64}", "a SHA-256 checksum of 64 hexadecimal digits");
    }

    @Override
    public void query(SettingScript script, SettingIntent intent) {
        file().query(script, intent);
        ownership().query(script, file().path());
        script.program("curl").program("wget");
    }

    @Override
    public boolean observe(SettingObservation seen) {
        Optional<HostFile> found = seen.facts().file(file().path());
        found.ifPresent(present -> {
            // A regular file's fingerprint starts with its checksum. Anything else, such as a link, is described in
            // words, which then show as a difference from the desired checksum.
            String digest = present.isRegular() ? present.fingerprint().split(" ", 2)[0] : present.describe();
            seen.setText("sha256", digest, digest::equalsIgnoreCase);
            FileOwner.observe(seen, present);
        });
        return found.isPresent();
    }

    @Override
    public void apply(SettingChange change) {
        String there = file().path();
        Optional<HostFile> found = change.facts().file(there);
        FileOwner wanted = ownership().withoutIgnored(change, found);
        String digest = sha256.orElse("").toLowerCase(Locale.ROOT);
        ownership().check(change, there);
        // Take the path over, and save any file that is there. This refuses the change if the path is a directory, say.
        boolean claimed = file().claim(change);
        if (!claimed) {
            return;
        }
        // With sha256 in ignore_changes, only a missing file is downloaded.
        boolean managesContent = found.isEmpty() || !change.ignores("sha256");
        // noteAndCompare puts the desired checksum into the undo record, and returns true if the host's file differs.
        boolean mustDownload = managesContent && file().noteAndCompare(change, HostFile.withDigest(digest));
        if (mustDownload) {
            if (!change.facts().has("program", "wget")) {
                change.requireProgram("curl");
            }
            change.makeParents(there, wanted);
            change.run("stage_download", there, url, digest);
            change.install(there, wanted, /* defaultMode= */ 0644, /* validate= */ "");
        } else if (found.filter(HostFile::isRegular).isPresent()) {
            wanted.set(change, there, 0644);
        }
    }

    @Override
    public void remove(SettingChange change) {
        file().remove(change, /* storedContent= */ Optional.empty());
    }

    @Override
    public List<String> needs() {
        return ownership().accounts();
    }

    @Override
    public Setting simulated() {
        // A simulated host downloads nothing, and gets an empty file.
        return AssumedSetting.at(this, path, /* content= */ "");
    }
}
