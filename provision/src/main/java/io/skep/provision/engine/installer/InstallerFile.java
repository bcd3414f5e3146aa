package io.skep.provision.engine.installer;

import io.skep.plans.remote.Command;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A file that an installer needs on the host, known by its content.
 *
 * @param location an address the host fetches it from, or a file of this machine
 * @param fetched whether it is an address
 * @param sha256 of it, 64 digits; any other is refused
 */
public record InstallerFile(String location, boolean fetched, String sha256) {

    /** The shell function that ends a script with a reason for people. */
    public static final String REFUSE = """
            refuse() {
              echo "E: $1"
              exit 1
            }
            """;

    public InstallerFile {
        sha256 = sha256.toLowerCase(Locale.ROOT);
    }

    /** What is to be copied from this machine: nothing where the host fetches it. */
    public Optional<UploadedFile> brought(String there, Command known) {
        return fetched ? Optional.empty() : Optional.of(new UploadedFile(location, sha256, there, known));
    }

    /** The part of a script after which the file is there, and is the one that is asked for. */
    public String arriving(String there) {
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
                """.formatted(there, fetched ? fetching(location) : "", Command.quoted(List.of(location)), sha256);
    }

    /** The part of a script that fetches an address into the file {@code $packed}, whole or not at all. */
    public static String fetching(String location) {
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
                """.formatted(Command.quoted(List.of(location)));
    }
}
