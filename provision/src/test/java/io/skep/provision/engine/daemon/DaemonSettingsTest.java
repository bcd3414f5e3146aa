package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.JsonValues;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class DaemonSettingsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "an empty file gets the keys      | {}                                | {'data_root':'/d'}              | {}                        | {'data-root':'/d'}",
                "unmanaged keys stay              | {'debug':true}                    | {'log_driver':'local'}          | {}                        | {'debug':true,'log-driver':'local'}",
                "the spec's value has priority    | {'log-driver':'syslog'}           | {'log_driver':'local'}          | {}                        | {'log-driver':'local'}",
                "a dropped key gets removed       | {'log-driver':'local','a':1}      | {}                              | {'log_driver':'local'}    | {'a':1}",
                "a key still in the spec stays    | {'log-driver':'local'}            | {'log_driver':'local'}          | {'log_driver':'x'}        | {'log-driver':'local'}",
                "labels become a list             | {}                                | {'labels':{'b':'2','a':'1'}}    | {}                        | {'labels':['a=1','b=2']}",
                "unmanaged labels stay            | {'labels':['z=9','a=0']}          | {'labels':{'a':'1'}}            | {}                        | {'labels':['z=9','a=1']}",
                "a dropped label is removed       | {'labels':['z=9','a=1','b=2']}    | {'labels':{'a':'1'}}            | {'labels':{'b':'2'}}      | {'labels':['z=9','a=1']}",
                "no labels left removes key       | {'labels':['a=1']}                | {}                              | {'labels':{'a':'1'}}      | {}",
                "options are copied verbatim      | {}                                | {'options':{'live-restore':true}}| {}                       | {'live-restore':true}",
                "nested options are replaced      | {'runtimes':{'x':{}}}             | {'options':{'runtimes':{'y':{}}}}| {}                       | {'runtimes':{'y':{}}}",
                "a dropped option is removed      | {'debug':true,'mtu':1400}         | {'options':{'mtu':1450}}        | {'options':{'debug':true}}| {'mtu':1450}",
                "lists are lists                  | {}                                | {'registry_mirrors':['http://m']}| {}                       | {'registry-mirrors':['http://m']}",
                "log options: strings             | {}                                | {'log_opts':{'max-file':'3'}}   | {}                        | {'log-opts':{'max-file':'3'}}",
                "another driver removes the default limit | {'log-opts':{'max-size':'10m','max-file':'3'}} | {'log_driver':'syslog'} | {} | {'log-driver':'syslog'}",
                "custom log options stay          | {'log-opts':{'max-size':'50m'}}   | {'log_driver':'local'}          | {}                        | {'log-driver':'local','log-opts':{'max-size':'50m'}}",
                "unmanaged limit for local stays  | {'log-driver':'local','log-opts':{'max-size':'10m','max-file':'3'}} | {'log_driver':'local'} | {} | {'log-driver':'local','log-opts':{'max-size':'10m','max-file':'3'}}",
                "an explicit equal limit stays    | {} | {'log_driver':'local','log_opts':{'max-size':'10m','max-file':'3'}} | {} | {'log-driver':'local','log-opts':{'max-size':'10m','max-file':'3'}}",
                "version and preload are left out | {}                                | {'version':'20.10','preload':['a'],'running':true} | {} | {}",
            })
    void merges_a_spec_into_the_file(String rule, String file, String spec, String dropped, String merged) {
        assertThat(DaemonSettings.merge(json(file), entries(spec), entries(dropped)))
                .as(rule)
                .isEqualTo(json(merged));
    }

    @Test
    void merge_is_idempotent_and_does_not_modify_its_input() {
        ObjectNode file = json("{'labels':['x=1'],'debug':true}");
        Entries spec = entries("{'labels':{'size':'small'},'options':{'max-concurrent-downloads':3}}");

        ObjectNode once = DaemonSettings.merge(file, spec, Entries.NONE);

        assertThat(file).isEqualTo(json("{'labels':['x=1'],'debug':true}"));
        assertThat(DaemonSettings.merge(once, spec, Entries.NONE)).isEqualTo(once);
        ObjectNode reparsed = JsonValues.parseObject(new String(JsonValues.toBytes(once), StandardCharsets.UTF_8))
                .orElseThrow();
        assertThat(DaemonSettings.merge(reparsed, spec, Entries.NONE)).isEqualTo(reparsed);
    }

    @Test
    void observes_only_managed_keys_under_their_attribute_names() {
        ObjectNode file =
                json("{'data-root':'/d','log-driver':'local','labels':['a=1','z=9=9'],'debug':true,'mtu':1400}");
        Entries managed = entries("{'data_root':'/other','labels':{'z':'','gone':''},'options':{'mtu':1,'ipv6':true}}");

        assertThat(DaemonSettings.observe(file, managed))
                .isEqualTo(entries("{'data_root':'/d','labels':{'z':'9=9'},'options':{'mtu':1400}}"));
    }

    @Test
    void changed_keys_determine_whether_a_reload_is_enough() {
        assertThat(DaemonSettings.changedKeys(json("{'labels':['a=1'],'mtu':1}"), json("{'labels':['a=2'],'mtu':1}")))
                .containsExactly("labels");
        assertThat(DaemonSettings.changedKeys(json("{'mtu':1}"), json("{'debug':true}")))
                .containsExactly("debug", "mtu");
        assertThat(DaemonSettings.isReloadable(
                        Set.of("labels", "registry-mirrors", "insecure-registries", "debug", "live-restore")))
                .isTrue();
        assertThat(DaemonSettings.isReloadable(Set.of("labels", "data-root"))).isFalse();
    }

    @Test
    void writes_secrets_in_plaintext_and_maps_keys_to_attributes() {
        Value secret = new Value.Secret(Values.text("s3cret"), new Value.Source("var.x", Entries.NONE));
        Entries spec = Entries.of(Map.of("log_opts", Entries.of(Map.of("splunk-token", secret))));

        assertThat(DaemonSettings.merge(JsonValues.empty(), spec, Entries.NONE))
                .isEqualTo(json("{'log-opts':{'splunk-token':'s3cret'}}"));
        assertThat(DaemonSettings.attributeOf("data-root")).hasValue("data_root");
        assertThat(DaemonSettings.attributeOf("mtu")).isEmpty();
    }

    private static ObjectNode json(String text) {
        return JsonValues.parseObject(text.replace('\'', '"')).orElseThrow();
    }

    private static Entries entries(String text) {
        return JsonValues.fromJson(json(text)) instanceof Entries entries
                ? entries
                : Entries.of(Map.of("none", Values.texts(List.of())));
    }
}
