package io.skep.provision.engine.spec;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Where an engine's programs come from: the attribute {@code source} of an engine's block. */
public enum EngineSource {
    /** The packages of the host's own distribution; also where nothing is written. */
    DISTRIBUTION,
    /** Docker's packages, from its own repository or a mirror of it: the block {@code repository}. */
    DOCKER,
    /** An archive of the engine's programs: the block {@code archive}. */
    ARCHIVE,
    /** A bundle that {@code skep bundle} has made: the block {@code bundle}. */
    BUNDLE,
    /** A shell script of the user's own: the block {@code script}. */
    SCRIPT,
    /** Nobody skep knows: an engine that is there is configured, and none is installed. */
    NONE;

    public static final String ATTRIBUTE = "source";
    public static final String REPOSITORY = "repository";
    public static final String URL = "url";
    public static final String FINGERPRINT = "fingerprint";
    public static final String CHANNEL = "channel";
    public static final String FILE = "file";
    public static final String SHA256 = "sha256";

    /** What may be written of a repository. */
    public static final Schema REPOSITORY_SCHEMA = Schema.of(
            optional(CHANNEL, new Type.Text(), "The repository channel: \"stable\" (the default) or \"test\"."),
            optional(
                    URL,
                    new Type.Text(),
                    "A mirror of Docker's repository for this system: the directory that holds \"dists\" and the key \"gpg\"."),
            optional(FINGERPRINT, new Type.Text(), "The full fingerprint of the mirror's signing key."));

    /** What may be written of an archive or a script. */
    public static final Schema FILE_SCHEMA = Schema.of(
            optional(FILE, new Type.Text(), "A file on this machine, relative to the topology's directory."),
            optional(URL, new Type.Text(), "A URL that the host downloads instead of receiving file."),
            optional(SHA256, new Type.Text(), "The SHA-256 of it; another one is refused."));

    /** What may be written of a bundle. */
    public static final Schema BUNDLE_SCHEMA = Schema.of(optional(
            FILE,
            new Type.Text(),
            "The output of skep bundle, relative to the topology's directory. All its images are loaded."));

    /** The word for it in a topology. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static List<String> words() {
        return Arrays.stream(values()).map(EngineSource::word).toList();
    }

    /** What a spec says; empty where it leaves an engine that is there to whoever installed it. */
    public static Optional<EngineSource> of(Entries spec) {
        return Values.textOf(spec, ATTRIBUTE)
                .flatMap(word -> Arrays.stream(values())
                        .filter(each -> each.word().equals(word))
                        .findFirst());
    }
}
