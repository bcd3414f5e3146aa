package io.skep.provision.setting.kind.account;

import io.skep.plans.text.value.Values;
import io.skep.provision.setting.core.HostAccounts;
import io.skep.provision.setting.core.HostAccounts.Group;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingIntent;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.core.SettingProblems;
import io.skep.provision.setting.core.SettingScript;
import io.skep.provision.setting.core.UndoRecord;
import io.skep.provision.warning.SettingWarnings;
import java.util.List;
import java.util.Optional;

/**
 * A {@code user} block with {@code absent = true}. skep deletes the account, but not its home or
 * its group. The undo record keeps the account's entries and memberships, so that removing the
 * block restores it.
 */
record AbsentUser(Optional<String> name) implements Setting {

    /** The note with the UID, which exists once the account is saved. */
    private static final String SAVED = "uid";

    private static final String GROUPS = "groups";

    /**
     * Marks an account that skep has begun to restore. After a crash, this distinguishes a
     * half-restored account, which skep finishes, from one that an administrator has created again,
     * which skep leaves alone.
     */
    private static final String RETURNING = "returning";

    private String user() {
        return name.orElseThrow();
    }

    @Override
    public Optional<String> subject() {
        return name;
    }

    @Override
    public String record(String claim) {
        return UserSetting.recordOf(claim) + ".absent";
    }

    @Override
    public String script() {
        return SettingScript.load(AbsentUser.class, "accounts.sh");
    }

    @Override
    public void validate(SettingProblems problems) {
        UserSetting.checkName(problems, name);
        problems.require("name", !name.equals(Optional.of("root")), "A host needs the account root.");
        problems.exclude("absent = true", "keys", "sudo", GROUPS, "shell", "uid", "system");
    }

    @Override
    public void query(SettingScript script, SettingIntent intent) {
        script.account(user()).run("say_accounts").record(UserSetting.recordOf(user()));
    }

    @Override
    public boolean observe(SettingObservation seen) {
        seen.setFound(new HostAccounts(seen.facts())
                .user(user())
                .map(found -> Values.text("(an account with the UID " + found.uid() + ")")));
        return true;
    }

    @Override
    public void apply(SettingChange change) {
        HostAccounts accounts = new HostAccounts(change.facts());
        UndoRecord record = change.record();
        record.open();
        change.checkAlone(change.record(UserSetting.recordOf(user())));
        accounts.user(user()).ifPresent(account -> {
            if (user().equals(change.intent().login())) {
                change.refuse("skep logs in as " + user() + ". Give the host another user, and apply that first");
            }
            if (!record.has(SAVED)) {
                record.put(SAVED, String.valueOf(account.uid()));
                record.put(
                        GROUPS,
                        accounts.groups()
                                .filter(group -> group.members().contains(user()))
                                .map(Group::name)
                                .distinct()
                                .toList());
                change.run("keep_account", user(), record.name());
            }
            // The host may need the account, as sshd needs its own.
            change.guard().requireTrial();
            accounts.retire(change, user(), account.uid(), account.gid());
            change.run("delete_user", user());
            record.remove(RETURNING);
            // Deleting the user may have taken its group along.
            accounts.group(user()).ifPresent(group -> change.run("add_group", user(), group.gid()));
        });
    }

    @Override
    public void remove(SettingChange change) {
        HostAccounts accounts = new HostAccounts(change.facts());
        UndoRecord record = change.record();
        if (record.has(RETURNING) && accounts.user(user()).isPresent()) {
            restore(change, accounts);
        } else if (record.has(SAVED) && accounts.user(user()).isEmpty()) {
            accounts.user(Long.parseLong(record.text(SAVED)))
                    .ifPresentOrElse(
                            other -> change.describeRemoval(
                                    "the account stays away, because " + other.name() + " has its UID"),
                            () -> restore(change, accounts));
        }
        record.close();
    }

    private void restore(SettingChange change, HostAccounts accounts) {
        change.describeRemoval("the account is restored, with its password and groups");
        change.warn(
                SettingWarnings.REMOVED_USER_HAS_ACCESS,
                user() + " can log in again once the block is gone.",
                "To keep it away, keep the block, or replace it with a removed block that has destroy = false.");
        change.record().put(RETURNING);
        change.run("restore_account", user(), change.record().name());
        change.record().lines(GROUPS).stream()
                .filter(group -> accounts.group(group).isPresent())
                .forEach(group -> change.run("join_group", user(), group));
    }

    @Override
    public List<String> holds() {
        return name.map("user "::concat).stream().toList();
    }
}
