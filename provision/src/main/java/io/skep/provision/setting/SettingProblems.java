package io.skep.provision.setting;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.provision.engine.spec.EngineSource;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the mistakes in a setting that need no host to see. Values that are not known yet are checked when they are. */
final class SettingProblems {

    private static final String NAME = "[A-Za-z_][A-Za-z0-9_.-]{0,31}";
    private static final String UNIT = "[A-Za-z0-9][A-Za-z0-9:_.@-]*";
    private static final String WORD = "[^\\s\\p{Cntrl}]+";
    private static final Pattern KEY =
            Pattern.compile("(.* )?(ssh-|ecdsa-|sk-)\\S+ AAAA[A-Za-z0-9+/]{20,}=*( [^\\p{Cntrl}]*)?");
    private static final String ENGINE_PACKAGES = "docker(\\.io|-ce|-engine)?|moby-engine|containerd(\\.io)?";

    /** The problems by field. */
    private final SortedMap<String, String> problems = new TreeMap<>();

    private final Entries values;
    private final SettingSpec spec;

    private SettingProblems(Entries values) {
        this.values = values;
        this.spec = SettingSpec.of(values);
    }

    /** Returns a sentence for each field that is wrong. No sentence quotes a field that may be sensitive. */
    static SortedMap<String, String> of(SettingKind kind, Entries values) {
        SettingProblems found = new SettingProblems(values);
        found.checkCommon();
        switch (kind) {
            case PACKAGE -> found.checkPackage();
            case RESTIC -> found.checkArchive();
            case USER -> found.checkUser();
            case SYSCTL -> found.checkSysctl();
            case SWAP ->
                found.require(
                        "size",
                        found.spec.size().stream().allMatch(size -> size > 0 && size % (1 << 20) == 0),
                        "\"size\" must be a whole number of MiB, such as \"512m\" or \"2g\".");
            case MOUNT -> found.checkMount();
            case DIRECTORY -> {}
            case FILE -> found.checkFile();
            case UNIT -> found.checkUnit();
            case COMMAND -> found.checkCommand();
        }
        return found.problems;
    }

    private void checkCommon() {
        match(
                "path",
                spec.path().stream(),
                "(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]+)+",
                "an absolute path without \"..\", a trailing slash or control characters");
        spec.path()
                .filter(path -> path.matches(
                        "/(var/lib/skep|etc/docker/daemon\\.json|etc/systemd/system/docker\\.s\\w+\\.d/skep.*)(/.*)?"))
                .ifPresent(path -> require(
                        "path", false, "skep manages " + path + " itself. Configure the engine in its engine block."));
        match("owner", spec.owner().stream(), NAME + "|\\d{1,9}", "a user's name or ID; a group goes in \"group\"");
        match("group", spec.group().stream(), NAME + "|\\d{1,9}", "a group's name or ID");
        match("mode", spec.mode().stream(), "0?[0-7]{3,4}", "an octal mode, such as \"0644\"");
        match("restart", spec.restart().stream(), UNIT, "the name of a unit");
        match("reload", spec.reload().stream(), UNIT, "the name of a unit");
        require(
                "reload",
                spec.reload().stream().noneMatch(SettingSpec::isEngineUnit),
                "A reload may restart the engine. Write restart = [\"docker.service\"], which drains the node first.");
        require("batch", spec.batch() > 0, "\"batch\" must be at least 1.");
        require(
                "before_engine",
                !spec.interruptsEngine() || spec.beforeEngine().orElse(true),
                "A setting that restarts the engine or the host comes before the engine. Remove \"before_engine\".");
        require(
                SettingKind.CONTENT,
                spec.bytes().stream().allMatch(bytes -> bytes.length <= SettingSpec.LARGEST_FILE),
                "The content is larger than 4 MiB, and the state would hold it for each host. Fetch it with a package or a command.");
    }

    private void checkPackage() {
        match(
                "names",
                spec.names().stream(),
                "[A-Za-z0-9]([A-Za-z0-9+._-]*[A-Za-z0-9+])?",
                "a package's name, without a version");
        spec.names().stream()
                .filter(name -> name.matches(ENGINE_PACKAGES))
                .forEach(name -> require(
                        "names", false, name + " is part of Docker Engine. Install it with the host's engine block."));
        spec.repository().ifPresent(repository -> {
            match(
                    "repository.url",
                    repository.url().stream(),
                    "(https?://[^/@\\s]+|file:)[^\\s\\p{Cntrl}]*",
                    "a URL without credentials");
            match("repository.suite", Stream.of(repository.suite()), "|" + WORD, "one word");
            match("repository.components", repository.components().stream(), WORD, "one word");
            match("repository.key_name", Stream.of(repository.keyName()), "|[\\w@][\\w@.-]*", "a file name");
            boolean hasKey = values.get("repository") instanceof Entries block
                    && block.entries().containsKey("key");
            require(
                    "repository",
                    hasKey != repository.trusted(),
                    "A repository needs either its \"key\" or trusted = true.");
            require(
                    "repository.key",
                    repository.key().stream().allMatch(key -> key.matches("(?s).*-----BEGIN (PGP )?PUBLIC KEY.*")),
                    "\"key\" must be the text of a public key, as in key = file(\"vendor.asc\"). Convert a binary one with gpg --armor --export.");
        });
    }

    private void checkArchive() {
        if (!OpaqueValues.containsUnknown(values.get("archive"))) {
            EngineSource.validateFile("archive", spec.archive())
                    .forEach(problem -> require("archive", false, problem + "."));
        }
    }

    private void checkUser() {
        match(
                "name",
                spec.name().stream(),
                "[a-z_][A-Za-z0-9_.-]{0,31}",
                "a login name that starts with a lowercase letter");
        match("groups", spec.groups().stream(), NAME, "a group's name");
        match("shell", spec.shell().stream(), "/[^:\\p{Cntrl}]+", "an absolute path");
        require(
                "uid",
                spec.uid().stream().allMatch(uid -> uid >= 0 && uid < Integer.MAX_VALUE),
                "\"uid\" is out of range.");
        require(
                "keys",
                SettingSpec.keyLines(spec.keys()).stream().allMatch(KEY.asMatchPredicate()),
                "\"keys\" must hold public keys in OpenSSH's format, such as \"ssh-ed25519 AAAA... ann\", one per line."
                        + " Use the .pub file, not the private key; ssh-keygen -i converts other formats.");
    }

    private void checkSysctl() {
        match(
                "values",
                spec.values().keySet().stream(),
                "[a-z0-9_]+(\\.[\\w-]+(/[\\w-]+)*)+",
                "a key such as \"vm.swappiness\"");
        match(
                "values",
                spec.values().values().stream().map(SettingSpec::parameter),
                "[^\\p{Cntrl}]+",
                "a value on one line");
    }

    private void checkMount() {
        match("path", spec.path().stream(), "[^\"\\\\]*", "a mount point, which cannot have quotes or backslashes");
        match("type", spec.type().stream(), "[a-z][a-z0-9_.]*", "the type of a file system");
        match("options", spec.options().stream(), WORD, "a list of options without spaces");
        String type = spec.type().orElse("");
        if (type.matches("ext[234]|xfs|btrfs")) {
            match(
                    "device",
                    spec.device().stream(),
                    "(/(?!/)|(PART)?(UUID|LABEL)=)[^\\p{Cntrl}]+",
                    "a device's path, \"UUID=...\" or \"LABEL=...\"; a share also needs its \"type\"");
        } else if (type.startsWith("nfs")) {
            match("device", spec.device().stream(), "[^\\s/]+:/[^\\p{Cntrl}]*", "an export, such as \"10.0.0.5:/srv\"");
        } else {
            match("device", spec.device().stream(), "[^#\\p{Cntrl}][^\\p{Cntrl}]*", "a device or a share");
        }
    }

    private void checkFile() {
        require(
                SettingKind.CONTENT,
                isSet(SettingKind.CONTENT) != isSet(SettingKind.CONTENT_BASE64),
                "Set exactly one of \"content\" and \"content_base64\". For an empty file, write content = \"\".");
        require(
                SettingKind.CONTENT_BASE64,
                spec.contentBase64().isEmpty() || spec.bytes().isPresent(),
                "\"content_base64\" is not valid Base64.");
        require(
                "validate",
                OpaqueValues.containsUnknown(values.get("validate"))
                        || spec.validate().stream()
                                .allMatch(words -> words.stream().anyMatch(word -> word.contains("%s"))),
                "\"validate\" needs %s in place of the new file's path, as in [\"visudo\", \"-cf\", \"%s\"].");
    }

    private void checkUnit() {
        require(
                "name",
                spec.subject(SettingKind.UNIT)
                                .filter(name -> name.endsWith(".service"))
                                .isEmpty()
                        || spec.content().stream()
                                .flatMap(String::lines)
                                .noneMatch(line -> line.strip().matches("\\[(Timer|Socket|Path|Mount)]")),
                "The content is not that of a service. Set \"name\" with the unit's suffix, as in \"backup.timer\".");
        match("name", spec.name().stream(), UNIT, "the name of a unit");
        require(
                "name",
                spec.name().stream().noneMatch(SettingSpec::isEngineUnit),
                "The engine block manages this unit. To adjust it, write a drop-in with a file block and restart = [\"docker.service\"].");
    }

    private void checkCommand() {
        for (String field : List.of("check", "run")) {
            require(
                    field,
                    !values.get(field).equals(new Value.Items(List.of())),
                    "\"" + field + "\" must name a program, as in [\"sh\", \"-c\", \"...\"].");
        }
        require(
                SettingKind.ENVIRONMENT,
                spec.environment().keySet().stream().allMatch(name -> name.matches("[A-Za-z_]\\w*")),
                "A name in \"environment\" is not valid for an environment variable.");
        require("timeout", spec.timeout().toSeconds() > 0, "\"timeout\" must be at least a second.");
    }

    private boolean isSet(String field) {
        return !(values.get(field) instanceof Value.Nothing);
    }

    private void match(String field, Stream<String> texts, String pattern, String expected) {
        texts.filter(text -> !text.matches(pattern))
                .forEach(text -> require(
                        field, false, ValuePrinter.quote(text) + " in \"" + field + "\" is not " + expected + "."));
    }

    private void require(String field, boolean holds, String problem) {
        if (!holds) {
            problems.putIfAbsent(field, problem);
        }
    }
}
