package io.skep.provision.setting.kind;

import io.skep.provision.setting.core.ClaimedFile;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingControls;

/** A setting that puts a file or a link at its path, and so claims that path. */
interface ClaimedFileSetting extends Setting {

    default ClaimedFile file() {
        return ClaimedFile.at(path().orElseThrow());
    }

    /** Returns the name of the undo record in which the host keeps what was at a path before skep took it over. */
    @Override
    default String record(String claim) {
        return ClaimedFile.at(claim).record();
    }

    /** A file provides its own path, and the unit that it defines. */
    @Override
    default boolean provides(String thing) {
        String name = thing.substring(thing.indexOf(' ') + 1);
        return path().filter(own -> own.equals(name) || (thing.startsWith("unit ") && definesUnit(own, name)))
                .isPresent();
    }

    private static boolean definesUnit(String path, String unit) {
        String fileName = path.substring(path.lastIndexOf('/') + 1);
        return path.matches(".*/(systemd/system|init\\.d)/[^/]*")
                && UnitSetting.defines(SettingControls.unit(fileName), unit);
    }
}
