package io.skep.provision.setting.kind;

import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;
import static io.skep.provision.setting.core.SettingKind.FLAG;
import static io.skep.provision.setting.core.SettingKind.SET;
import static io.skep.provision.setting.core.SettingKind.TEXT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.setting.core.ClaimedFile;
import io.skep.provision.setting.core.FileOwner;
import io.skep.provision.setting.core.HostFile;
import io.skep.provision.setting.core.HostText;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingFacts;
import io.skep.provision.setting.core.SettingProblems;
import io.skep.provision.setting.core.SettingScript;
import io.skep.provision.setting.core.UndoRecord;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@code repository} block of a {@link PackageSetting}. Its claim is {@code @DIGEST}. Its undo
 * record also holds the {@link ClaimedFile} notes of the file with the repository's signing key.
 */
record PackageRepository(
        Optional<String> url,
        Optional<String> key,
        boolean trusted,
        String suite,
        List<String> components,
        String keyName) {

    static final String URL = "(https?://[^/@\\s]+|file:)[^\\s\\p{Cntrl}]*";

    static final Schema SCHEMA = Schema.of(
            required("url", TEXT, "The base URL of a repository to add first."),
            optional("key", TEXT, "The public key that signs it, as text."),
            optional("trusted", FLAG, "Use the repository without a key. Default: false."),
            optional("suite", TEXT, "For apt. Default: the host's release, such as \"trixie\"."),
            optional("components", SET, "For apt. Default: [\"main\"]."),
            optional("key_name", TEXT, "For apk, the file name under which the key signs."));

    /** For apk, whose repositories share one file: the line that skep added. */
    private static final String ADDED = "url";

    /** Where a host keeps a repository. */
    private record Files(HostText list, ClaimedFile key) {
        static Files of(SettingFacts facts, String claim) {
            String record = record(claim);
            return new Files(
                    HostText.of(facts, facts.first("list", record).orElse("")),
                    new ClaimedFile(record, facts.first("key", record).orElse("")));
        }
    }

    static boolean isClaim(String claim) {
        return claim.startsWith("@");
    }

    private static String record(String claim) {
        return "package/" + claim;
    }

    private static String label(String claim) {
        return "skep-" + claim.substring(1);
    }

    private static String tool(SettingFacts facts) {
        return facts.first("tool").orElse("");
    }

    static void query(SettingScript script, String claim, String keyName) {
        script.run("say_repository", record(claim), label(claim), keyName);
    }

    String claim() {
        return "@" + SettingScript.digest(url.orElse("") + " " + suite);
    }

    void validate(SettingProblems problems) {
        problems.match("repository.url", url.stream(), URL, "a URL without credentials");
        problems.match("repository.suite", Stream.of(suite), "|" + SettingProblems.WORD, "one word");
        problems.match("repository.components", components.stream(), SettingProblems.WORD, "one word");
        problems.match("repository.key_name", Stream.of(keyName), "|[\\w@][\\w@.-]*", "a file name");
        boolean hasKey = problems.value("repository") instanceof Entries block
                && block.entries().containsKey("key");
        problems.require("repository", hasKey != trusted, "A repository needs either its \"key\" or trusted = true.");
        problems.require(
                "repository.key",
                key.stream().allMatch(text -> text.matches("(?s).*-----BEGIN (PGP )?PUBLIC KEY.*")),
                "\"key\" must be the text of a public key, as in key = file(\"vendor.asc\"). Convert a binary one with gpg --armor --export.");
    }

    private Optional<byte[]> keyBytes() {
        return key.map(text -> {
            String armored = text.substring(Math.max(0, text.indexOf("-----BEGIN")));
            return (armored.replace("\r", "").strip() + "\n").getBytes(UTF_8);
        });
    }

    /** Returns the repository's file: in the deb822 format for apt, and else as a {@code .repo} file. */
    private List<String> lines(SettingFacts facts, String keyFile) {
        String base = url.orElse("");
        List<String> lines = new ArrayList<>();
        if (tool(facts).equals("apt-get")) {
            lines.addAll(List.of(
                    "Types: deb",
                    "URIs: " + base,
                    "Suites: " + (suite.isEmpty() ? facts.first("codename").orElse("") : suite)));
            if (!suite.endsWith("/")) {
                lines.add("Components: " + (components.isEmpty() ? "main" : String.join(" ", components)));
            }
            lines.add(key.isPresent() ? "Signed-By: " + keyFile : "Trusted: yes");
        } else {
            lines.addAll(List.of("[" + label(claim()) + "]", "name=" + label(claim()), "baseurl=" + base, "enabled=1"));
            lines.addAll(key.isPresent() ? List.of("gpgcheck=1", "gpgkey=file://" + keyFile) : List.of("gpgcheck=0"));
        }
        return lines;
    }

    private boolean isListed(SettingFacts facts, Files files) {
        return tool(facts).equals("apk")
                ? files.list().lines().contains(url.orElse(""))
                : files.list().lines().equals(lines(facts, files.key().path()));
    }

    boolean isPresent(SettingFacts facts) {
        Files files = Files.of(facts, claim());
        return isListed(facts, files)
                && keyBytes().stream()
                        .allMatch(bytes -> HostFile.fingerprintOf(bytes)
                                .equals(HostFile.fingerprintOf(
                                        facts.file(files.key().path()))));
    }

    void add(SettingChange change) {
        SettingFacts facts = change.facts();
        Files files = Files.of(facts, claim());
        UndoRecord record = change.record(record(claim()));
        boolean isApk = tool(facts).equals("apk");
        if (tool(facts).equals("pacman")) {
            change.refuse("skep cannot add a repository to pacman; use a file block");
        } else if (isApk && key.isEmpty()) {
            change.refuse("apk needs the repository's key");
        }
        record.open();
        keyBytes()
                .ifPresentOrElse(
                        bytes -> files.key().write(change, bytes, FileOwner.UNCHANGED, 0644, /* validate= */ ""),
                        () -> files.key().release(change, Optional.empty()));
        if (isApk) {
            record.put("key-name", files.key().path().replaceFirst(".*/", ""));
        }
        if (!isListed(facts, files) && isApk) {
            record.put(ADDED, url.orElse(""));
            files.list().splice(change, List.of(), record.path(ADDED));
        } else if (!isListed(facts, files)) {
            List<String> raw = lines(facts, files.key().path()).stream()
                    .map(HostText::encode)
                    .toList();
            change.write(files.list().path(), HostText.join(raw), FileOwner.UNCHANGED, 0644, /* validate= */ "");
        }
        if (!isPresent(facts)) {
            change.run(
                    "try_repository",
                    label(claim()),
                    url,
                    files.list().path(),
                    files.key().path());
        }
    }

    static void drop(SettingChange change, String claim) {
        Files files = Files.of(change.facts(), claim);
        UndoRecord record = change.record(record(claim));
        if (!record.exists()) {
            return;
        }
        files.key().release(change, Optional.empty());
        if (!tool(change.facts()).equals("apk")) {
            change.delete(files.list().path());
        } else if (record.has(ADDED)) {
            // The note "none" does not exist, so nothing takes the line's place.
            files.list().splice(change, files.list().find(record.text(ADDED)::equals), record.path("none"));
        }
        change.closeWithDirectories(record, files.key().path().replaceFirst("/[^/]*$", ""));
    }
}
