package io.skep.provision.engine;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.EngineVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Validates the version and the installation source in an engine's spec beyond what the schema checks. */
final class SourceValidator {

    private static final String URL_PATTERN = "(https?|file)://?[^\\s@'\"\\[\\]]+";

    private SourceValidator() {}

    static List<String> validate(Entries spec) {
        List<String> problems = new ArrayList<>();
        Optional<EngineSource> source = EngineSource.of(spec);
        Values.textOf(spec, EngineSpec.VERSION)
                .filter(text -> !EngineVersion.isValidConstraint(text))
                .ifPresent(text ->
                        problems.add("version \"" + text + "\" is not valid. Use a full version, a prefix (\"28.5\")"
                                + " or a range (\"~> 28.5\" for 28.5 and later 28.x versions)"));
        Entries repository = Values.entriesOf(spec, EngineSource.REPOSITORY);
        if (!repository.entries().isEmpty()) {
            if (source.filter(EngineSource.DOCKER::equals).isEmpty()) {
                problems.add("the repository block applies only to Docker's packages. Set source = \"docker\"");
            }
            problems.addAll(validateRepository(repository));
        }
        for (EngineSource fileSource : List.of(EngineSource.ARCHIVE, EngineSource.SCRIPT)) {
            Entries file = Values.entriesOf(spec, fileSource.keyword());
            if (source.filter(fileSource::equals).isPresent()) {
                problems.addAll(validateFile(fileSource.keyword(), file));
            } else if (!file.entries().isEmpty()) {
                problems.add("the " + fileSource.keyword()
                        + " block does not match the engine's source. Set source = \"" + fileSource.keyword() + "\"");
            }
        }
        Entries bundle = Values.entriesOf(spec, EngineSource.BUNDLE.keyword());
        if (source.isEmpty() && !bundle.entries().isEmpty()) {
            problems.add("the bundle block requires a source. Set source = \"bundle\" to install the bundle's engine,"
                    + " or set another source to load only its images");
        } else if ((source.filter(EngineSource.BUNDLE::equals).isPresent()
                        || !bundle.entries().isEmpty())
                && bundle.get(EngineSource.FILE) instanceof Value.Nothing) {
            problems.add("bundle.file is required. Set it to the file that `skep bundle` created");
        }
        return problems;
    }

    private static List<String> validateRepository(Entries repository) {
        List<String> problems = new ArrayList<>();
        Optional<String> url = Values.textOf(repository, EngineSource.URL);
        Optional<String> fingerprint = Values.textOf(repository, EngineSource.FINGERPRINT);
        if (url.isPresent() != fingerprint.isPresent()) {
            problems.add("repository.url and repository.fingerprint must be set together."
                    + " The signing key is trusted only if it matches the fingerprint");
        }
        url.filter(text -> !text.matches(URL_PATTERN))
                .ifPresent(_ -> problems.add(
                        "repository.url must be a URL such as \"https://mirror.example.org/docker/debian\"."
                                + " Put credentials in /etc/apt/auth.conf.d on the host"));
        fingerprint
                .filter(text -> !text.replace(" ", "").matches("[0-9A-Fa-f]{40}"))
                .ifPresent(text ->
                        problems.add("repository.fingerprint must be 40 hexadecimal digits, but is \"" + text + "\""));
        Values.textOf(repository, EngineSource.CHANNEL)
                .filter(text -> !text.matches("[A-Za-z0-9][A-Za-z0-9._-]*"))
                .ifPresent(text -> problems.add("repository.channel \"" + text + "\" is not a valid channel name"));
        return problems;
    }

    private static List<String> validateFile(String name, Entries block) {
        List<String> problems = new ArrayList<>();
        Optional<String> url = Values.textOf(block, EngineSource.URL);
        if (url.isPresent() == Values.textOf(block, EngineSource.FILE).isPresent()) {
            problems.add(
                    name + " requires exactly one of file (a path on this machine) and url (downloaded by the host)");
        }
        url.filter(text -> !text.matches(URL_PATTERN))
                .ifPresent(_ -> problems.add(name + ".url must be a URL without credentials, such as"
                        + " \"https://mirror.example.org/docker-28.5.2.tgz\""));
        if (Values.textOf(block, EngineSource.SHA256)
                .filter(text -> text.matches("[0-9A-Fa-f]{64}"))
                .isEmpty()) {
            problems.add(name
                    + ".sha256 is required. Set it to the 64 hexadecimal digits that sha256sum prints for the file");
        }
        return problems;
    }
}
