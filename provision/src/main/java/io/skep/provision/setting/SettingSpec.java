package io.skep.provision.setting;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.engine.spec.EngineSpec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The fields of all kinds of setting. Reveals secrets, so steps store the {@link Entries} instead. */
record SettingSpec(
        String host,
        Optional<List<String>> hosts,
        Optional<Boolean> beforeEngine,
        @Default("1") int batch,
        List<String> reload,
        List<String> restart,
        boolean reboot,
        Optional<String> path,
        Optional<String> name,
        Optional<String> owner,
        Optional<String> group,
        Optional<String> mode,
        Optional<String> content,
        Optional<String> contentBase64,
        Optional<List<String>> validate,
        List<String> names,
        Optional<Repository> repository,
        EngineSpec.SourceFile archive,
        List<String> keys,
        List<String> groups,
        boolean sudo,
        Optional<String> shell,
        Optional<Long> uid,
        boolean system,
        SortedMap<String, String> values,
        Optional<Long> size,
        Optional<String> device,
        Optional<String> type,
        Optional<String> options,
        @Default("true") boolean format,
        boolean enabled,
        boolean running,
        List<String> check,
        List<String> run,
        SortedMap<String, String> environment,
        List<String> kept,
        @Default("5m") Duration timeout) {

    /** The fields that say how to make a change. Changing one of them changes no host. */
    static final Set<String> CONTROLS = Set.of(
            Kinds.HOST,
            "before_engine",
            "batch",
            "reload",
            "restart",
            "reboot",
            "validate",
            "format",
            "system",
            "run",
            "timeout");

    static final int LARGEST_FILE = 4 << 20;

    private static final Set<String> ENGINE_UNITS = Set.of("docker.service", "docker.socket", "containerd.service");
    private static final SpecReader<SettingSpec> READER = SpecReader.of(SettingSpec.class);

    record Repository(
            Optional<String> url,
            Optional<String> key,
            boolean trusted,
            String suite,
            List<String> components,
            String keyName) {

        String item() {
            return "@" + digest(url.orElse("") + " " + suite);
        }
    }

    static SettingSpec of(Entries spec) {
        return READER.read(spec);
    }

    static String digest(String text) {
        return Sha256.hex(text).substring(0, 16);
    }

    /** Returns a unit's full name. */
    static String unit(String name) {
        return name.matches(".*\\.(service|socket|timer|path|target|mount|automount|swap|slice)")
                ? name
                : name + ".service";
    }

    static boolean isEngineUnit(String name) {
        return ENGINE_UNITS.contains(unit(name));
    }

    /** Returns the keys in the text of key files, without comments and whatever editors add. */
    static List<String> keyLines(List<String> texts) {
        return texts.stream()
                .flatMap(text -> text.replace("\uFEFF", "").lines())
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns a parameter's value with the single spaces that the script compares. */
    static String parameter(String value) {
        return value.strip().replaceAll("\\s+", " ");
    }

    Address hostAddress() {
        return Address.parse(host);
    }

    InstallerFile archiveFile() {
        return new InstallerFile(
                archive.url().or(archive::file).orElse(""), archive.url().isPresent(), archive.sha256());
    }

    boolean restartsEngine() {
        return restart.stream().anyMatch(SettingSpec::isEngineUnit);
    }

    boolean interruptsEngine() {
        return reboot || restartsEngine();
    }

    /** Returns the path or name of what the setting manages, if it manages one thing and that is known. */
    Optional<String> subject(SettingKind kind) {
        return kind == SettingKind.RESTIC
                ? Optional.of(ResticSettings.PATH)
                : path.or(() -> kind == SettingKind.UNIT ? name.map(SettingSpec::unit) : name);
    }

    /** Returns what the setting manages on its host. The host's records go by these, so they pass from one block to another. */
    List<String> claims(SettingKind kind) {
        return Stream.of(
                        subject(kind).stream(),
                        names.stream(),
                        values.keySet().stream(),
                        repository.map(Repository::item).stream())
                .flatMap(items -> items)
                .toList();
    }

    /** Returns the content, if it is known and valid. */
    Optional<byte[]> bytes() {
        try {
            return content.map(text -> text.getBytes(StandardCharsets.UTF_8))
                    .or(() -> contentBase64.map(text -> Base64.getDecoder().decode(text.replaceAll("\\s", ""))));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
