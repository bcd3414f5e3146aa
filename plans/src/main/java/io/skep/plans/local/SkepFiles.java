package io.skep.plans.local;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Recognizes skep's own files, which may hold secrets and are neither part of a build context nor a change to commit. */
public final class SkepFiles {
    /** The data directory, with the state and the private keys, and the variable files with their editors' backups. */
    private static final Pattern NAME = Pattern.compile("(?s)\\.skep|.*\\.skepvars([.~#].*)?");

    /** The start of a saved plan, a state, a bundle of keys or a backup, in clear or encrypted, in every format so far. */
    private static final Pattern HEADER = Pattern.compile(
            "\\{\\s*\"format_version\"\\s*:\\s*\\d+,\\s*\"checksum\"\\s*:\\s*\"sha256:\\p{XDigit}{64}\",\\s*\"(plan|state|keys|run)\""
                    + "|\\{\"sealed\":\\d+,\"kind\":\"[^\"]+\",\"lineage\":");

    private static final int HEADER_LENGTH = 200;

    private SkepFiles() {}

    public static boolean isName(String name) {
        return name.contains(".skep") && NAME.matcher(name).matches();
    }

    /** Returns whether skep has written a file, under whatever name the user chose. */
    public static boolean isStored(Path file) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return HEADER.matcher(new String(in.readNBytes(HEADER_LENGTH), StandardCharsets.ISO_8859_1))
                    .lookingAt();
        }
    }
}
