package io.skep.provision.setting.kind.account;

import io.skep.plans.text.value.Values;
import io.skep.provision.setting.core.HostAccounts;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingIntent;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.core.SettingProblems;
import io.skep.provision.setting.core.SettingScript;
import java.util.List;
import java.util.Optional;

/**
 * A {@code user} block with {@code absent = true}. skep deletes the account, but not its home or
 * its group. Removing the block does not bring the account back, because that would restore its access.
 */
record AbsentUser(Optional<String> name) implements Setting {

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
        problems.exclude("absent = true", "keys", "sudo", "groups", "shell", "uid", "system");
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
        change.record().open();
        change.checkAlone(change.record(UserSetting.recordOf(user())));
        accounts.user(user()).ifPresent(account -> {
            if (user().equals(change.intent().login())) {
                change.refuse("skep logs in as " + user() + ". Give the host another user, and apply that first");
            }
            // The host may need the account, as sshd needs its own.
            change.guard().requireTrial();
            accounts.retire(change, user(), account.uid(), account.gid());
            change.run("delete_user", user());
            // Deleting the user may have taken its group along.
            accounts.group(user()).ifPresent(group -> change.run("add_group", user(), group.gid()));
        });
    }

    @Override
    public void remove(SettingChange change) {
        if (new HostAccounts(change.facts()).user(user()).isEmpty()) {
            change.describeRemoval("the account stays deleted");
        }
        change.record().close();
    }

    @Override
    public List<String> holds() {
        return name.map("user "::concat).stream().toList();
    }
}
