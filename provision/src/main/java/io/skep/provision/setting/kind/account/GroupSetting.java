package io.skep.provision.setting.kind.account;

import static io.skep.plans.schema.Attribute.optional;
import static io.skep.provision.setting.core.SettingKind.FLAG;
import static io.skep.provision.setting.core.SettingKind.TEXT;

import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Values;
import io.skep.provision.setting.core.HostAccounts;
import io.skep.provision.setting.core.HostAccounts.Group;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingIntent;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.core.SettingKind.Trait;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.core.SettingProblems;
import io.skep.provision.setting.core.SettingScript;
import java.util.List;
import java.util.Optional;

/** A group. Its record says whether skep created it. */
public record GroupSetting(Optional<String> name, Optional<Long> gid, boolean system) implements Setting {

    public static final SettingKind KIND = SettingKind.of(
                    "group",
                    "groups",
                    GroupSetting.class,
                    Schema.of(
                            optional("name", TEXT, "The group's name. Default: the for_each key, or the block's label.")
                                    .replacing(),
                            optional(
                                    "gid",
                                    new Type.Number(true),
                                    "The ID of a new group. An existing one must have it."),
                            optional("system", FLAG, "Whether a new group is a system group. Default: false.")),
                    Trait.NAMED)
            .controlledBy("system");

    static final String CREATED = "created";

    /** The engine's socket needs this group. */
    static final String DOCKER = "docker";

    static String recordOf(String group) {
        return "group/" + SettingScript.digest(group);
    }

    @Override
    public Optional<String> subject() {
        return name;
    }

    @Override
    public String record(String claim) {
        return recordOf(claim);
    }

    @Override
    public String script() {
        return SettingScript.load(GroupSetting.class, "accounts.sh");
    }

    @Override
    public void validate(SettingProblems problems) {
        problems.match("name", name.stream(), SettingProblems.NAME, "a group's name");
        problems.require(
                "gid", gid.stream().allMatch(id -> id >= 0 && id < Integer.MAX_VALUE), "\"gid\" is out of range.");
    }

    @Override
    public void query(SettingScript script, SettingIntent intent) {
        script.run("say_group", name).run("say_accounts");
    }

    @Override
    public boolean observe(SettingObservation seen) {
        Optional<Group> group = new HostAccounts(seen.facts()).group(name.orElseThrow());
        group.ifPresent(found -> seen.set("gid", Values.number(found.gid())));
        return group.isPresent();
    }

    @Override
    public void apply(SettingChange change) {
        HostAccounts accounts = new HostAccounts(change.facts());
        String group = name.orElseThrow();
        Optional<Group> found = accounts.group(group);
        change.record().open();
        if (found.isPresent()) {
            gid.filter(id -> id != found.get().gid() && !change.ignores("gid"))
                    .ifPresent(_ -> change.refuse(
                            group + " has the GID " + found.get().gid() + ", and skep does not renumber a group"));
            return;
        }
        gid.flatMap(accounts::group)
                .ifPresent(other -> change.refuse("the GID " + other.gid() + " belongs to " + other.name()));
        long id = gid.or(() -> formerGid(accounts, group)).orElseGet(() -> accounts.freeId(system));
        change.record().put(CREATED);
        change.run("add_group", group, id);
    }

    /** Returns the ID that the group had last, if that is free, so that the group gets its files back. */
    private static Optional<Long> formerGid(HostAccounts accounts, String group) {
        return accounts.former()
                .filter(former -> former.name().equals(group)
                        && accounts.group(former.gid()).isEmpty())
                .map(HostAccounts.Former::gid)
                .reduce((_, later) -> later);
    }

    @Override
    public void remove(SettingChange change) {
        HostAccounts accounts = new HostAccounts(change.facts());
        accounts.group(name.orElseThrow()).ifPresent(group -> {
            if (!change.record().has(CREATED)) {
                change.describeRemoval("the group stays");
            } else if (group.name().equals(DOCKER)) {
                change.describeRemoval("the group stays, because the engine's socket needs it");
            } else {
                change.describeRemoval("the group is deleted, unless it still has members");
                if (accounts.usersOf(group, /* except= */ "").isEmpty()) {
                    accounts.retire(change, group.name(), /* uid= */ 0, group.gid());
                    change.run("delete_group", group.name());
                }
            }
        });
        change.record().close();
    }

    @Override
    public List<String> holds() {
        return name.map("group "::concat).stream().toList();
    }

    @Override
    public boolean provides(String thing) {
        return holds().contains(thing);
    }
}
