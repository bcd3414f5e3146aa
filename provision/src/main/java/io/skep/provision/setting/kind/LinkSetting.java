package io.skep.provision.setting.kind;

import static io.skep.plans.schema.Attribute.required;
import static io.skep.provision.setting.core.SettingKind.TEXT;

import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Values;
import io.skep.provision.setting.core.FileOwner;
import io.skep.provision.setting.core.HostFile;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingIntent;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.core.SettingProblems;
import io.skep.provision.setting.core.SettingScript;
import java.util.Optional;

/** A symbolic link. */
record LinkSetting(Optional<String> path, Optional<String> target) implements ClaimedFileSetting {

    static final SettingKind KIND = SettingKind.of(
            Kinds.LINK,
            "links",
            LinkSetting.class,
            Schema.of(
                    required("path", TEXT, "The link. It replaces a file, and missing parents are created.")
                            .replacing(),
                    required("target", TEXT, "What it points to. A relative path starts in the link's directory.")));

    private Optional<String> destination() {
        String directory = file().path().substring(0, file().path().lastIndexOf('/') + 1);
        return target.map(text -> text.startsWith("/") ? text : directory + text);
    }

    @Override
    public void validate(SettingProblems problems) {
        problems.match("target", target.stream(), "[^\\p{Cntrl}]+", "a path");
        problems.require("target", path.isEmpty() || !destination().equals(path), "A link cannot point to itself.");
    }

    @Override
    public void query(SettingScript script, SettingIntent intent) {
        file().query(script, intent);
        FileOwner.UNCHANGED.query(script, file().path());
        destination().ifPresent(there -> script.run("say_file", there));
    }

    @Override
    public boolean observe(SettingObservation seen) {
        Optional<HostFile> found = seen.facts().file(file().path());
        found.ifPresent(link -> seen.set("target", Values.text(link.target().orElse(link.describe()))));
        return found.isPresent();
    }

    @Override
    public void apply(SettingChange change) {
        FileOwner.UNCHANGED.check(change, file().path());
        destination()
                .filter(there -> change.facts().file(there).isEmpty())
                .ifPresent(there -> change.wants("path " + there));
        if (!change.ignores("target") || change.facts().file(file().path()).isEmpty()) {
            target.ifPresent(text -> file().link(change, text));
        }
    }

    @Override
    public void remove(SettingChange change) {
        file().remove(change, Optional.empty());
    }

    @Override
    public Setting simulated() {
        return this;
    }
}
