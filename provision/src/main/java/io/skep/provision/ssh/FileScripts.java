package io.skep.provision.ssh;

import io.skep.plans.remote.Command;
import java.util.List;

/**
 * Generates the shell scripts that transfer files to and from a host. They run as root and pass the content through
 * standard input and output.
 */
final class FileScripts {

    /** The exit status when the file does not exist. */
    static final int NO_FILE = 66;

    /** The exit status when the upload is shorter than the announced size. */
    static final int BROKE_OFF = 67;

    private FileScripts() {}

    /**
     * Returns a script that writes standard input to a file atomically. A lost connection looks like a normal end of
     * input, so the script checks the size before it replaces the file.
     */
    static String write(String path, String mode, long size) {
        int slash = path.lastIndexOf('/');
        String folder = slash > 0 ? path.substring(0, slash) : "/";
        return String.join(
                "\n",
                "set -eu",
                "umask 022",
                "mkdir -p -- " + quoted(folder),
                "umask 077",
                "new=" + quoted(path + ".skep-new") + ".$$",
                "trap 'rm -f -- \"$new\"' EXIT",
                "cat > \"$new\"",
                "[ \"$(wc -c < \"$new\")\" -eq " + size + " ] || { echo 'the upload broke off' >&2; exit " + BROKE_OFF
                        + "; }",
                "chown root:root -- \"$new\"",
                "chmod " + quoted(mode) + " -- \"$new\"",
                "sync -- \"$new\"",
                "mv -fT -- \"$new\" " + quoted(path));
    }

    /** Returns a script that prints a file, or exits with {@link #NO_FILE} if the file does not exist. */
    static String read(String path) {
        return "[ -e " + quoted(path) + " ] || exit " + NO_FILE + "\ncat -- " + quoted(path);
    }

    private static String quoted(String word) {
        return Command.quoted(List.of(word));
    }
}
