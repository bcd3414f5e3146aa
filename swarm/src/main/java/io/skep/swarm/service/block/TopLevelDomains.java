package io.skep.swarm.service.block;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.zip.ZipFile;

/** The top-level domains of public DNS, from the Java runtime's Public Suffix List: an archive with an entry for each. */
final class TopLevelDomains {
    private TopLevelDomains() {}

    static boolean contains(String name) {
        if (!name.matches("[A-Za-z]+")) {
            return false;
        }
        Path list = Path.of(System.getProperty("java.home"), "lib", "security", "public_suffix_list.dat");
        try (ZipFile domains = new ZipFile(list.toFile())) {
            return domains.getEntry(name.toLowerCase(Locale.ROOT)) != null;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + list + ", which is part of the Java runtime", e);
        }
    }
}
