package io.skep.provision.setting.kind;

import static io.skep.plans.schema.Attribute.required;
import static io.skep.provision.setting.SettingsOnHost.setting;
import static io.skep.provision.setting.core.SettingKind.TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.Resource;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Values;
import io.skep.provision.ProvisionTypes;
import io.skep.provision.lab.LabHost;
import io.skep.provision.setting.SettingsOnHost;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingIntent;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.core.SettingProblems;
import io.skep.provision.setting.core.SettingScript;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds a kind of setting with one class, one script and one line. It gets drift, undo, owners and restarts from the others. */
@Tag("lab")
class NewKindTest {

    /** The host's name. */
    record Hostname(Optional<String> name) implements Setting {

        static final SettingKind KIND = SettingKind.of(
                "hostname", "host names", Hostname.class, Schema.of(required("name", TEXT, "The host's name.")));

        @Override
        public Optional<String> subject() {
            return Optional.of("name");
        }

        @Override
        public String record(String claim) {
            return "hostname/" + claim;
        }

        @Override
        public String script() {
            return SettingScript.load(Hostname.class, "hostname.sh");
        }

        @Override
        public void validate(SettingProblems problems) {
            problems.match("name", name.stream(), "[a-z-]+", "a host name");
        }

        @Override
        public void query(SettingScript script, SettingIntent intent) {
            script.run("say_hostname");
        }

        @Override
        public boolean observe(SettingObservation seen) {
            seen.set("name", Values.text(seen.facts().first("hostname").orElseThrow()));
            return true;
        }

        @Override
        public void apply(SettingChange change) {
            if (change.record().open()) {
                change.record().put("earlier", change.facts().all("hostname"));
            }
            change.run("set_hostname", name);
        }

        @Override
        public void remove(SettingChange change) {
            change.describeRemoval("the earlier name is restored");
            change.run("set_hostname", change.record().text("earlier"));
            change.record().close();
        }
    }

    @Test
    void a_kind_is_one_class_one_script_and_one_line(@TempDir Path directory) throws Exception {
        SettingKinds.ALL.add(Hostname.KIND);
        try (SettingsOnHost host = new SettingsOnHost(LabHost.start("real", directory), directory)) {
            assertThat(ProvisionTypes.blocks()).extracting(BlockType::name).contains("hostname");
            String before = host.exec("uname -n");
            host.expectRefusal(setting("hostname", "a", "name", "No Good"), "is not a host name");
            host.exec("systemd-run -q --unit picky sh -c 'test $(uname -n) != broken && sleep 333'");
            host.expectRefusal(
                    setting("hostname", "a", "name", "broken", "restart", List.of("picky")), "picky.service");
            assertThat(host.exec("uname -n")).isEqualTo(before);

            Resource named = setting("hostname", "a", "name", "renamed");
            host.apply(named);
            assertThat(host.exec("uname -n")).isEqualTo("renamed");
            host.driftAndRepair(named, "hostname drifted", "name \"drifted\"");
            assertThat(host.onRemoval(named)).isEqualTo("the earlier name is restored");
            host.remove(named);
            assertThat(host.exec("uname -n")).isEqualTo(before);
        } finally {
            SettingKinds.ALL.remove(Hostname.KIND);
        }
    }
}
