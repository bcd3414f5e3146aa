package io.skep.provision.setting.core;

import static io.skep.plans.schema.Attribute.optional;
import static io.skep.provision.setting.core.SettingKind.TEXT;
import static io.skep.provision.setting.core.SettingProblems.NAME;

import io.skep.plans.schema.Attribute;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The owner, group and mode that a block gives a file or directory. An empty component leaves that
 * attribute as it is on the host.
 */
public record FileOwner(Optional<String> owner, Optional<String> group, Optional<String> mode) {

    public static final FileOwner UNCHANGED = new FileOwner(Optional.empty(), Optional.empty(), Optional.empty());

    private static final String MODE = "0?[0-7]{3,4}";

    public static FileOwner of(long uid, long gid, int mode) {
        return new FileOwner(
                Optional.of(String.valueOf(uid)), Optional.of(String.valueOf(gid)), Optional.of(octal(mode)));
    }

    public static List<Attribute> fields(String defaultMode) {
        return List.of(
                optional("owner", TEXT, "A user's name or ID, or \"USER:GROUP\". Default: unchanged, or root."),
                optional("group", TEXT, "A group's name or ID. Default: unchanged, or root."),
                optional("mode", TEXT, "Octal permissions. Default: unchanged, or " + defaultMode + "."));
    }

    /** Splits {@code owner = "USER:GROUP"} into the fields {@code owner} and {@code group}. */
    public static Entries normalize(Entries spec) {
        if (spec.get("owner") instanceof Value.Text(String text)
                && text.matches("[^:]+:[^:]+")
                && spec.get("group") instanceof Value.Nothing) {
            String[] parts = text.split(":", 2);
            return spec.with("owner", Values.text(parts[0])).with("group", Values.text(parts[1]));
        }
        return spec;
    }

    private static String octal(int mode) {
        return "%05o".formatted(mode);
    }

    private Optional<Integer> bits() {
        return mode.filter(text -> text.matches("0?" + MODE)).map(text -> Integer.parseInt(text, 8));
    }

    public void validate(SettingProblems problems) {
        problems.match("owner", owner.stream(), NAME + "|\\d{1,9}", "a user's name or ID; a group goes in \"group\"");
        problems.match("group", group.stream(), NAME + "|\\d{1,9}", "a group's name or ID");
        problems.match("mode", mode.stream(), MODE, "an octal mode, such as \"0644\"");
    }

    /** Returns the accounts that are given by name, such as {@code user ann}. */
    public List<String> accounts() {
        return Stream.concat(named(owner).map("user "::concat), named(group).map("group "::concat))
                .toList();
    }

    private static Stream<String> named(Optional<String> account) {
        return account.stream().filter(name -> !name.matches("\\d+"));
    }

    public void query(SettingScript script, String path) {
        named(owner).forEach(script::account);
        named(group).forEach(name -> script.run("say_group", name));
        script.run("say_parent", path);
    }

    /**
     * Reports a missing owner or group, and refuses a path whose parent is not a directory. Needs
     * the facts from {@link #query}.
     */
    public void check(SettingChange change, String path) {
        HostAccounts accounts = new HostAccounts(change.facts());
        named(owner).filter(name -> accounts.user(name).isEmpty()).forEach(name -> change.missing("user " + name));
        named(group).filter(name -> accounts.group(name).isEmpty()).forEach(name -> change.missing("group " + name));
        change.facts()
                .first("parent", path)
                .filter(parent -> !parent.equals("/")
                        && change.facts().file(parent + "/.").isEmpty())
                .ifPresent(parent -> change.refuse(parent + " is not a directory"));
    }

    public static void observe(SettingObservation seen, HostFile file) {
        if (seen.facts().isSimulated()) {
            return;
        }
        seen.setText("owner", file.owner(), text -> text.equals(String.valueOf(file.uid())));
        seen.setText("group", file.group(), text -> text.equals(String.valueOf(file.gid())));
        seen.setText(
                "mode",
                "%04o".formatted(file.mode()),
                text -> text.matches(MODE) && Integer.parseInt(text, 8) == file.mode());
    }

    /**
     * Leaves out the attributes that {@code ignore_changes} names. If the file does not exist yet,
     * all attributes apply.
     */
    public FileOwner withoutIgnored(SettingChange change, Optional<HostFile> file) {
        Predicate<String> applies = field -> file.isEmpty() || !change.ignores(field);
        return new FileOwner(
                owner.filter(_ -> applies.test("owner")),
                group.filter(_ -> applies.test("group")),
                mode.filter(_ -> applies.test("mode")));
    }

    boolean isOwnerOf(HostFile file) {
        return owner.filter(name -> name.equals(file.owner()) || name.equals(String.valueOf(file.uid())))
                .isPresent();
    }

    /** Returns whether the file already has each attribute that is given. */
    public boolean describes(HostFile file) {
        return (owner.isEmpty() || isOwnerOf(file))
                && group.stream().allMatch(name -> name.equals(file.group()) || name.equals(String.valueOf(file.gid())))
                && bits().stream().allMatch(bits -> bits == file.mode());
    }

    /** Returns the owner, group and mode for the scripts. What is not given comes from the existing file, or else is root's. */
    List<String> complete(Optional<HostFile> file, int defaultMode) {
        return List.of(
                owner.orElse(String.valueOf(file.map(HostFile::uid).orElse(0L))),
                group.orElse(String.valueOf(file.map(HostFile::gid).orElse(0L))),
                octal(bits().or(() -> file.map(HostFile::mode)).orElse(defaultMode)));
    }

    /**
     * Sets the owner, group and mode of a file or directory in place. The path must exist, or an
     * earlier action must create it.
     */
    public void set(SettingChange change, String path, int defaultMode) {
        Optional<HostFile> file = change.facts().file(path);
        if (file.filter(this::describes).isEmpty()) {
            change.guard().touches(path);
            if (file.isEmpty()) {
                // Set only what is given, so that a new directory keeps the group and setgid bit of its parent.
                change.run("set_owner", path, owner, group, bits().map(FileOwner::octal));
            } else {
                change.run("set_owner", path, complete(file, defaultMode));
            }
        }
    }
}
