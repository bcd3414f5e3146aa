package io.skep.provision.setting.core;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The users and groups that a host has reported. */
public record HostAccounts(SettingFacts facts) {

    /**
     * The host's list of the accounts that skep removed, as {@code NAME:UID:GID}. Their files may
     * still exist, so a new account must not reuse those IDs. The fact of this name also has a line
     * {@code PATH:UID:GID} for each entry of {@code /home}.
     */
    private static final String RETIRED = "retired";

    public record User(String name, long uid, long gid, String home, String shell) {}

    public record Group(String name, long gid, List<String> members) {}

    /**
     * IDs that may still own files: those of an account that skep removed, or of a directory in
     * {@code /home}.
     *
     * @param name the account's name, or the directory's path
     */
    public record Former(String name, long uid, long gid) {

        boolean isHome() {
            return name.startsWith("/");
        }
    }

    private Stream<String[]> entries(String name, String pattern) {
        return facts.all(name).stream().filter(line -> line.matches(pattern)).map(line -> line.split(":", -1));
    }

    public Stream<User> users() {
        return entries("account", "[^:]+:[^:]*:\\d+:\\d+:[^:]*:[^:]*:[^:]*")
                .map(fields -> new User(
                        fields[0], Long.parseLong(fields[2]), Long.parseLong(fields[3]), fields[5], fields[6]));
    }

    public Stream<Group> groups() {
        return entries("group", "[^:]+:[^:]*:\\d+:[^:]*")
                .map(fields -> new Group(
                        fields[0],
                        Long.parseLong(fields[2]),
                        fields[3].isEmpty() ? List.of() : List.of(fields[3].split(",", -1))));
    }

    public Stream<Former> former() {
        return entries(RETIRED, "[^:]+:\\d+:\\d+")
                .map(fields -> new Former(fields[0], Long.parseLong(fields[1]), Long.parseLong(fields[2])));
    }

    public Optional<User> user(String name) {
        return users().filter(user -> user.name().equals(name)).findFirst();
    }

    public Optional<User> user(long uid) {
        return users().filter(user -> user.uid() == uid).findFirst();
    }

    public Optional<Group> group(String name) {
        return groups().filter(group -> group.name().equals(name)).findFirst();
    }

    public Optional<Group> group(long gid) {
        return groups().filter(group -> group.gid() == gid).findFirst();
    }

    /**
     * Returns the users that have a group as a primary or supplementary group, apart from {@code
     * except}.
     */
    public List<String> usersOf(Group group, String except) {
        return Stream.concat(
                        users().filter(user -> user.gid() == group.gid()).map(User::name), group.members().stream())
                .filter(name -> !name.equals(except))
                .distinct()
                .toList();
    }

    /** Returns an ID that no user or group has or had. Like {@code useradd}, it counts down for a system account, and else up. */
    public long freeId(boolean system) {
        Set<Long> used = new HashSet<>();
        users().forEach(user -> used.add(user.uid()));
        groups().forEach(group -> used.add(group.gid()));
        former().forEach(ids -> used.addAll(List.of(ids.uid(), ids.gid())));
        long id = system ? limit("SYS_UID_MAX", limit("UID_MIN", 1000) - 1) : nextOrdinaryUid();
        while (used.contains(id)) {
            id += system ? -1 : 1;
        }
        return id;
    }

    private long nextOrdinaryUid() {
        long least = limit("UID_MIN", 1000);
        long most = limit("UID_MAX", 60_000);
        // Do not count on from the UID of a home. It may belong to a user of a directory service
        // such as LDAP, and a local account must stay out of that service's range.
        Stream<Long> retired = former().filter(ids -> !ids.isHome()).map(Former::uid);
        return Stream.concat(users().map(User::uid), retired)
                .filter(id -> id >= least && id < most)
                .mapToLong(id -> id + 1)
                .max()
                .orElse(least);
    }

    /** Returns a value of {@code /etc/login.defs}. */
    private long limit(String name, long otherwise) {
        return facts.first("limit", name)
                .filter(text -> text.matches("\\d{1,10}"))
                .map(Long::valueOf)
                .orElse(otherwise);
    }

    /** Reserves the IDs of a deleted account, so that no account of another name gets them. For a group, the UID is 0. */
    public void retire(SettingChange change, String name, long uid, long gid) {
        change.run(
                "put_note",
                RETIRED,
                Stream.concat(
                                facts.all(RETIRED).stream().filter(line -> !line.startsWith("/")),
                                Stream.of(name + ":" + uid + ":" + gid))
                        .distinct()
                        .collect(Collectors.joining("\n", "", "\n")));
    }
}
