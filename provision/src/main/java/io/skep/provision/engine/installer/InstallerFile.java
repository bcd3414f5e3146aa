package io.skep.provision.engine.installer;

import io.skep.plans.remote.Command;
import java.util.Locale;
import java.util.Optional;

/**
 * A file that an installer needs on the host, pinned by its checksum.
 *
 * @param location a URL that the host downloads, or the path of a local file
 * @param isUrl whether {@code location} is a URL
 * @param sha256 the expected checksum, as 64 hex digits; a file with any other checksum is rejected
 */
public record InstallerFile(String location, boolean isUrl, String sha256) {

    /** Defines the shell function {@code refuse}, which prints an error message and exits the script. */
    public static final String REFUSE_FUNCTION = """
            refuse() {
              echo "E: $1"
              exit 1
            }
            """;

    public InstallerFile {
        sha256 = sha256.toLowerCase(Locale.ROOT);
    }

    /** Returns what names the file on a host. A refresh may have stored a short word in place of the checksum. */
    public String shortChecksum() {
        return sha256.substring(0, Math.min(16, sha256.length()));
    }

    /** Returns the file to upload, or empty if the host downloads it. */
    public Optional<UploadedFile> upload(String remotePath, Command skipCheck) {
        return isUrl ? Optional.empty() : Optional.of(new UploadedFile(location, sha256, remotePath, skipCheck));
    }

    /** Returns a script fragment that ensures that the file is on the host and has the expected checksum. */
    public String fetchAndVerifyScript(String remotePath) {
        return """
                packed=%1$s
                mkdir -p "${packed%%/*}"
                %2$s
                [ -e "$packed" ] || refuse %3$s' did not arrive'
                found=$(sha256sum < "$packed" | cut -d ' ' -f 1)
                if [ "$found" != %4$s ]; then
                  rm -f "$packed"
                  refuse %3$s" is not the file that is asked for: its SHA-256 is $found, not %4$s"
                fi
                """.formatted(remotePath, isUrl ? downloadScript(location) : "", Command.quote(location), sha256);
    }

    /** Returns a script fragment that downloads a URL to the file {@code $packed} atomically. */
    public static String downloadScript(String location) {
        return """
                echo "fetching "%1$s
                if command -v curl > /dev/null; then
                  curl -fsSL --retry 3 -o "$packed.part" %1$s 2>&1
                elif command -v wget > /dev/null; then
                  wget -q -O "$packed.part" %1$s 2>&1
                else
                  refuse 'there is neither curl nor wget to fetch with; fetch it on your machine and name it as file'
                fi || { rm -f "$packed.part"; refuse %1$s' cannot be fetched'; }
                mv "$packed.part" "$packed"
                """.formatted(Command.quote(location));
    }
}
