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

/** What is wrong with what an engine's spec says of its version and of where it comes from, beyond the schema. */
final class SourceValidator {

    private static final String ADDRESS = "(https?|file)://?[^\\s@'\"\\[\\]]+";

    private SourceValidator() {}

    static List<String> of(Entries spec) {
        List<String> problems = new ArrayList<>();
        Optional<EngineSource> source = EngineSource.of(spec);
        Values.textOf(spec, EngineSpec.VERSION)
                .filter(text -> !EngineVersion.understood(text))
                .ifPresent(
                        text -> problems.add(
                                "version is \"" + text
                                        + "\"; write a version, its beginning (\"28.5\") or \"~> 28.5\" for 28.5 and later ones of 28"));
        Entries repository = Values.entriesOf(spec, EngineSource.REPOSITORY);
        if (!repository.entries().isEmpty()) {
            if (source.filter(EngineSource.DOCKER::equals).isEmpty()) {
                problems.add("repository is for Docker's packages; write source = \"docker\" beside it");
            }
            problems.addAll(repository(repository));
        }
        for (EngineSource each : List.of(EngineSource.ARCHIVE, EngineSource.SCRIPT)) {
            Entries file = Values.entriesOf(spec, each.word());
            if (source.filter(each::equals).isPresent()) {
                problems.addAll(file(each.word(), file));
            } else if (!file.entries().isEmpty()) {
                problems.add(each.word() + " is there, but the source is another one; write source = \"" + each.word()
                        + "\" beside it");
            }
        }
        Entries bundle = Values.entriesOf(spec, EngineSource.BUNDLE.word());
        if (source.isEmpty() && !bundle.entries().isEmpty()) {
            problems.add("bundle is there, and no source; write source = \"bundle\" beside it to install its engine, or"
                    + " where else that comes from to load its images only");
        } else if ((source.filter(EngineSource.BUNDLE::equals).isPresent()
                        || !bundle.entries().isEmpty())
                && bundle.get(EngineSource.FILE) instanceof Value.Nothing) {
            problems.add("bundle.file must be written: the file that skep bundle has made");
        }
        return problems;
    }

    private static List<String> repository(Entries repository) {
        List<String> problems = new ArrayList<>();
        Optional<String> url = Values.textOf(repository, EngineSource.URL);
        Optional<String> fingerprint = Values.textOf(repository, EngineSource.FINGERPRINT);
        if (url.isPresent() != fingerprint.isPresent()) {
            problems.add("repository needs url and fingerprint together: the key is trusted only where it is that one");
        }
        url.filter(text -> !text.matches(ADDRESS))
                .ifPresent(_ -> problems.add(
                        "repository.url must be an address such as \"https://mirror.example.org/docker/debian\"; a user and"
                                + " password belong into /etc/apt/auth.conf.d on the host"));
        fingerprint
                .filter(text -> !text.replace(" ", "").matches("[0-9A-Fa-f]{40}"))
                .ifPresent(text ->
                        problems.add("repository.fingerprint is \"" + text + "\"; it must be 40 hexadecimal digits"));
        Values.textOf(repository, EngineSource.CHANNEL)
                .filter(text -> !text.matches("[A-Za-z0-9][A-Za-z0-9._-]*"))
                .ifPresent(text -> problems.add("repository.channel is \"" + text + "\", which is no name of a part"));
        return problems;
    }

    private static List<String> file(String name, Entries written) {
        List<String> problems = new ArrayList<>();
        Optional<String> url = Values.textOf(written, EngineSource.URL);
        if (url.isPresent() == Values.textOf(written, EngineSource.FILE).isPresent()) {
            problems.add(name + " needs one of the two: file, on this machine, or url, which the host fetches");
        }
        url.filter(text -> !text.matches(ADDRESS))
                .ifPresent(_ -> problems.add(name + ".url must be an address without a user and password, such as"
                        + " \"https://mirror.example.org/docker-28.5.2.tgz\""));
        if (Values.textOf(written, EngineSource.SHA256)
                .filter(text -> text.matches("[0-9A-Fa-f]{64}"))
                .isEmpty()) {
            problems.add(name + ".sha256 must be written: the 64 digits that sha256sum prints for it");
        }
        return problems;
    }
}
