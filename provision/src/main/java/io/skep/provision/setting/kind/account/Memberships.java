package io.skep.provision.setting.kind.account;

import io.skep.provision.setting.core.HostAccounts;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingFacts;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.core.UndoRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The supplementary groups of one account. The user's record lists those that each topology named, and those that skep added. */
record Memberships(SettingFacts facts, String user) {

    private static final String NAMED = "groups";
    private static final String ADDED = "added-groups";

    static List<String> added(UndoRecord record) {
        return record.lines(ADDED);
    }

    /** Sets the field to the groups that the specs name, or that the topology has named before. */
    void observe(SettingObservation seen, UndoRecord record, Stream<String> inSpecs) {
        seen.setItems(
                NAMED,
                Stream.concat(inSpecs, record.ownLines(NAMED, seen.intent()).stream())
                        .filter(facts.all("member", user)::contains)
                        .distinct()
                        .sorted()
                        .toList(),
                _ -> false);
    }

    void set(SettingChange change, List<String> groups) {
        UndoRecord record = change.record();
        HostAccounts accounts = new HostAccounts(facts);
        List<String> leaving = new ArrayList<>(record.ownLines(NAMED, change.intent()));
        leaving.removeAll(groups);
        leaving.forEach(group -> leave(change, group));
        record.put(
                ADDED,
                added(record).stream().filter(group -> !leaving.contains(group)).toList());
        for (String group : groups) {
            boolean isOwn = group.equals(user) && accounts.user(user).isEmpty();
            if (isOwn || facts.all("member", user).contains(group)) {
                continue;
            } else if (accounts.group(group).isEmpty() && group.equals(GroupSetting.DOCKER)) {
                // The engine's packages would create it, but may come later.
                change.run("add_group", group);
            } else if (accounts.group(group).isEmpty()) {
                change.missing("group " + group);
            }
            record.add(ADDED, group);
            change.guard().editsAccount(user);
            change.run("join_group", user, group);
        }
        record.putOwn(NAMED, change.intent(), groups);
    }

    void restore(SettingChange change) {
        added(change.record()).forEach(group -> leave(change, group));
    }

    private void leave(SettingChange change, String group) {
        if (new HostAccounts(facts)
                .group(group)
                .filter(found -> found.members().contains(user))
                .isPresent()) {
            change.guard().editsAccount(user);
            change.run("leave_group", user, group);
        }
    }
}
