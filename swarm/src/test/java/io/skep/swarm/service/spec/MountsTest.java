package io.skep.swarm.service.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.ObservedValues;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests mounts of every type with all their options. */
class MountsTest {

    private static final Entries CACHE = mount("tmpfs", "/cache")
            .with("tmpfs", Entries.NONE.with("size", Values.number(64)).with("mode", Values.text("1777")));
    private static final Entries DATA = mount("volume", "/data")
            .with("source", Values.text("data"))
            .with(
                    "volume",
                    Entries.NONE
                            .with("driver", Values.text("local"))
                            .with("labels", Entries.NONE)
                            .with("no_copy", Values.bool(true))
                            .with("options", Values.textEntries(Map.of("type", "nfs")))
                            .with("subpath", Values.text("a")));
    private static final Entries LOGS = mount("bind", "/logs")
            .with("source", Values.text("/var/log"))
            .with("bind", Entries.NONE.with("propagation", Values.text("rslave")));

    @Test
    void round_trips_all_options() {
        ObjectNode container = EngineJson.object();
        Entries spec = spec(LOGS, DATA, CACHE);
        ContainerMapper.writeMounts(container, spec);

        assertThat(EngineJson.write(container)).isEqualTo("""
                {"Mounts":[{"Type":"tmpfs","Target":"/cache","TmpfsOptions":{"SizeBytes":64,"Mode":1023}},\
                {"Type":"volume","Source":"data","Target":"/data","VolumeOptions":{"NoCopy":true,\
                "DriverConfig":{"Name":"local","Options":{"type":"nfs"}},"Subpath":"a"}},\
                {"Type":"bind","Source":"/var/log","Target":"/logs","BindOptions":{"Propagation":"rslave"}}]}""");
        assertThat(read(container, spec)).isEqualTo(spec(CACHE, DATA, LOGS));
    }

    @Test
    void removes_deleted_options_and_keeps_unknown_fields() {
        ObjectNode container = EngineJson.object();
        ContainerMapper.writeMounts(container, spec(DATA));
        ((ObjectNode) container.path("Mounts").get(0)).put("Newer", "1");
        Entries withoutOptions = mount("volume", "/data").with("source", Values.text("data"));
        ContainerMapper.writeMounts(container, spec(withoutOptions));

        assertThat(EngineJson.write(container)).isEqualTo("""
                {"Mounts":[{"Newer":"1","Type":"volume","Source":"data","Target":"/data"}]}""");
        assertThat(read(container, spec(withoutOptions))).isEqualTo(spec(withoutOptions));
    }

    private static Entries read(ObjectNode container, Entries reference) {
        ObservedValues values = new ObservedValues();
        ContainerMapper.readMounts(container, reference, values);
        return values.entries();
    }

    private static Entries spec(Entries... mounts) {
        return Entries.NONE.with("mount", new Value.Items(List.of(mounts)));
    }

    private static Entries mount(String type, String target) {
        return Entries.NONE
                .with("type", Values.text(type))
                .with("target", Values.text(target))
                .with("read_only", Values.bool(false));
    }
}
