package io.skep.provision.setting.core;

import io.skep.plans.text.value.Values;
import io.skep.provision.warning.SettingWarnings;
import java.util.Optional;

/**
 * Takes the access of other users away from an existing file when skep writes sensitive content into it. The owner and the group keep
 * theirs. A mode that the topology sets or ignores stays as it is.
 */
public final class PrivateMode {
    public static final String MODE = "mode";

    private static final int OTHERS = 07;
    private static final int OTHERS_READ = 04;

    private PrivateMode() {}

    /** Returns the attributes with which a change writes its content over a file. */
    public static FileOwner forWriting(SettingChange change, FileOwner given, Optional<HostFile> file) {
        return publicFile(change.facts(), file)
                .filter(_ -> change.intent().sensitive() && given.mode().isEmpty() && !change.ignores(MODE))
                .map(found -> new FileOwner(given.owner(), given.group(), Optional.of(octal(found.mode() & ~OTHERS))))
                .orElse(given);
    }

    /**
     * Shows the mode that the file gets. If it has the content already, its readers may need their access, so the plan only warns.
     *
     * @param isWritten whether the file has the desired content already
     * @return whether the plan changes the mode
     */
    public static boolean observe(SettingObservation seen, Optional<HostFile> file, boolean isWritten) {
        Optional<HostFile> open = publicFile(seen.facts(), file)
                .filter(_ -> seen.desiresSecret()
                        && !seen.intent().ignores(SettingKind.CONTENT)
                        && !seen.intent().ignores(MODE));
        if (open.isEmpty()) {
            return false;
        }
        int mode = open.get().mode();
        if (isWritten) {
            seen.warn(SettingWarnings.SECRET_FILE_READABLE
                    .of(open.get().path() + " has sensitive content and the mode " + octal(mode) + ".")
                    .withHint("Set mode = \"0600\" in the file's block, or run chmod o= on the file.")
                    .withoutRefusal());
            return false;
        }
        seen.change(MODE, Values.text(octal(mode)), Values.text(octal(mode & ~OTHERS)));
        return seen.hasDesired();
    }

    /** A simulated host has no modes. */
    private static Optional<HostFile> publicFile(SettingFacts facts, Optional<HostFile> file) {
        return file.filter(found -> found.isRegular() && (found.mode() & OTHERS_READ) != 0 && !facts.isSimulated());
    }

    public static String octal(int mode) {
        return "%04o".formatted(mode);
    }
}
