package io.skep.provision.setting.kind;

import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.kind.account.GroupSetting;
import io.skep.provision.setting.kind.account.UserSetting;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The kinds of host setting, in the order in which a host gets them. */
public final class SettingKinds {

    static final List<SettingKind> ALL = new CopyOnWriteArrayList<>(List.of(
            PackageSetting.KIND,
            ResticSetting.KIND,
            GroupSetting.KIND,
            UserSetting.KIND,
            SysctlSetting.KIND,
            SwapSetting.KIND,
            MountSetting.KIND,
            DirectorySetting.KIND,
            FileSetting.KIND,
            DownloadSetting.KIND,
            LinkSetting.KIND,
            LineSetting.KIND,
            UnitSetting.KIND,
            CommandSetting.KIND));

    private SettingKinds() {}

    public static List<SettingKind> all() {
        return List.copyOf(ALL);
    }

    /** Returns the kind of the resource, if it is a host setting. */
    public static Optional<SettingKind> of(Address address) {
        return ALL.stream().filter(kind -> address.is(kind.keyword())).findFirst();
    }

    /** Reads the spec of a resource that is a host setting. */
    public static Setting read(Address address, Entries spec) {
        return of(address).orElseThrow().read(address, spec);
    }

    /** Returns whether the change of a setting may alter the running host, and not only the state, a record or the next boot. */
    public static boolean changesHost(Change change) {
        return switch (change) {
            case Change.Update update ->
                update.differences().isEmpty()
                        || of(change.address()).orElseThrow().changesHost(update.differences());
            case Change.Create _, Change.Replace _, Change.Delete _ -> true;
            case Change.NoOp _, Change.Forget _ -> false;
        };
    }

    /** Returns the kind's place in the order. */
    public static int rank(SettingKind kind) {
        return ALL.indexOf(kind);
    }
}
