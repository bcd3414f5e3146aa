package io.skep.provision.archive;

import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/** The spec of an archive. The file is empty while it is unknown. */
public record ArchiveSpec(MaybeKnown<String> file, PartlyKnown<List<String>> build) {
    private static final SpecReader<ArchiveSpec> READER = SpecReader.of(ArchiveSpec.class, ArchiveType.SCHEMA);

    public static ArchiveSpec of(Entries spec) {
        return READER.read(spec);
    }

    /** Returns the path for step descriptions. */
    String displayPath() {
        return file.known().orElse("(unknown)");
    }
}
