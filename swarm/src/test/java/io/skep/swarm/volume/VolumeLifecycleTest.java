package io.skep.swarm.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmVolume;
import io.skep.swarm.service.mount.VolumeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VolumeLifecycleTest {

    private static final Address DATA = Address.of("volume", "data");
    private static final Entries PLAIN = VolumeSpec.normalize(
            Entries.NONE.with("driver", Values.text("csi")).with("availability", Values.text("active")));
    private static final Entries FULL = VolumeSpec.normalize(Entries.NONE
            .with("driver", Values.text("csi"))
            .with("options", Values.textEntries(Map.of("tier", "ssd")))
            .with("labels", Values.textEntries(Map.of("team", "blue")))
            .with("group", Values.text("fast"))
            .with("availability", Values.text("pause"))
            .with("secrets", Values.textEntries(Map.of("password", "csi-password")))
            .with(
                    "access",
                    Entries.NONE
                            .with("scope", Values.text("multi"))
                            .with("sharing", Values.text("onewriter"))
                            .with("fs_type", Values.text("ext4"))
                            .with("mount_flags", Values.texts(List.of("noatime"))))
            .with("capacity", Entries.NONE.with("required", Values.number(1 << 30)))
            .with("requisite", new Items(List.of(topology("a"), topology("b"))))
            .with("preferred", new Items(List.of(topology("a")))));

    private final VolumeType type = new VolumeType();

    @Test
    void builds_the_create_request() {
        assertThat(EngineJson.write(VolumeSpec.createRequest(DATA, FULL, Fleet.OWNERSHIP)))
                .isEqualTo("""
                        {"Name":"data","Driver":"csi","DriverOpts":{"tier":"ssd"},"Labels":{"io.skep.topology":"shop",\
                        "io.skep.lineage":"3f0c6f3e-0000-4000-8000-000000000001","io.skep.address":"volume.data",\
                        "team":"blue"},"ClusterVolumeSpec":{"Group":"fast","Availability":"pause","AccessMode":\
                        {"Scope":"multi","Sharing":"onewriter","MountVolume":{"FsType":"ext4","MountFlags":["noatime"]}},\
                        "CapacityRange":{"RequiredBytes":1073741824},"AccessibilityRequirements":{"Requisite":\
                        [{"Segments":{"zone":"a"}},{"Segments":{"zone":"b"}}],"Preferred":[{"Segments":{"zone":"a"}}]},\
                        "Secrets":[{"Key":"password","Secret":"csi-password"}]}}\
                        """);
    }

    @Test
    void create_is_idempotent_and_leaves_no_drift() throws Exception {
        for (Entries spec : List.of(PLAIN, FULL)) {
            Fleet fleet = fleet();
            fleet.context.run(create(spec));
            fleet.context.run(create(spec));

            assertThat(fleet.engine("a").writes().stream().filter("POST /volumes/create"::equals))
                    .hasSize(1);
            assertThat(differences(fleet, spec, spec)).isEmpty();
            assertThat(type.listOwned(fleet.context))
                    .singleElement()
                    .satisfies(owned -> assertThat(owned.address()).isEqualTo(DATA));
        }
    }

    @Test
    void updates_availability_in_place_and_replaces_for_other_changes() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(FULL));
        Entries after = FULL.with("availability", Values.text("drain"));
        assertThat(differences(fleet, after, FULL)).singleElement().satisfies(difference -> {
            assertThat(difference.path()).isEqualTo("availability");
            assertThat(difference.forcesReplacement()).isFalse();
        });

        fleet.context.run(type.updateSteps(new Change.Update(DATA, FULL, after, List.of()), new FakePlanContext()));
        assertThat(differences(fleet, after, after)).isEmpty();

        Entries replacement = PLAIN.with("availability", Values.text("drain"));
        assertThat(differences(fleet, replacement, after))
                .extracting(Difference::path)
                .contains("group", "options[\"tier\"]", "secrets[\"password\"]", "capacity.required", "requisite")
                .contains("access.scope", "access.sharing", "access.fs_type");
        assertThat(differences(fleet, replacement, after)).allMatch(Difference::forcesReplacement);
    }

    @Test
    void updates_availability_with_the_current_version() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(PLAIN));
        EngineApi engine = new EngineApi("a", fleet.engine("a"));
        assertThatThrownBy(() -> engine.put(ApiPath.to("/volumes", "data").with("version", "1"), EngineJson.object()))
                .hasMessageContaining("update out of sequence");

        assertThat(SwarmVolume.setAvailability(engine, "data", "pause")).isTrue();
        assertThat(SwarmVolume.setAvailability(engine, "other", "pause")).isFalse();
    }

    @Test
    void drains_a_volume_in_use_before_removing_it() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(PLAIN));
        EngineApi engine = new EngineApi("a", fleet.engine("a"));
        engine.post(
                ApiPath.to("/services/create"),
                EngineJson.parse(
                        "{\"Name\":\"user\",\"TaskTemplate\":{\"ContainerSpec\":{\"Mounts\":[{\"Type\":\"cluster\","
                                + "\"Source\":\"data\",\"Target\":\"/data\"}]}},\"Mode\":{\"Replicated\":{\"Replicas\":1}}}"));
        engine.list(ApiPath.to("/tasks"));
        assertThatThrownBy(() -> engine.delete(ApiPath.to("/volumes", "data"))).hasMessageContaining("in use");

        fleet.context.run(type.deleteSteps(new Change.Delete(DATA, PLAIN, "gone"), new FakePlanContext()));

        assertThat(fleet.engine("a").writes())
                .containsSubsequence("PUT /volumes/" + id(fleet), "DELETE /volumes/" + id(fleet));
        assertThat(fleet.context.connectReadOnly(type, DATA, Optional.of(PLAIN)))
                .isInstanceOf(Observed.Absent.class);
    }

    @Test
    void neither_adopts_nor_removes_a_foreign_volume() throws Exception {
        Fleet fleet = fleet();
        new EngineApi("a", fleet.engine("a"))
                .post(
                        ApiPath.to("/volumes/create"),
                        EngineJson.parse("{\"Name\":\"data\",\"Driver\":\"csi\",\"ClusterVolumeSpec\":{}}"));

        assertThat(fleet.context.connectReadOnly(type, DATA, Optional.of(PLAIN)))
                .isInstanceOf(Observed.Foreign.class);
        assertThatThrownBy(() -> fleet.context.run(create(PLAIN)))
                .hasMessageContaining("A volume named data already exists in the swarm: it was not created by skep");
        fleet.context.run(type.deleteSteps(new Change.Delete(DATA, PLAIN, "gone"), new FakePlanContext()));
        assertThat(fleet.swarmOf("a").objects("volumes")).hasSize(1);
    }

    @Test
    void reports_the_api_version_of_an_engine_without_cluster_volumes() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.engine("a").speaks("1.41");

        assertThat(fleet.context.connectReadOnly(type, DATA, Optional.of(PLAIN)))
                .isInstanceOf(Observed.Absent.class);
        assertThatThrownBy(() -> fleet.context.run(create(PLAIN)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(
                        "volume.data: driver requires Engine API 1.42, but this engine supports only 1.41");
        assertThat(fleet.engine("a").writes()).doesNotContain("POST /volumes/create");
    }

    private static Entries topology(String zone) {
        return Entries.NONE.with("segments", Values.textEntries(Map.of("zone", zone)));
    }

    private static Fleet fleet() throws Exception {
        Fleet fleet = new Fleet("a");
        fleet.engine("a").speaks("1.42");
        return fleet.formSwarm("a=manager");
    }

    private static String id(Fleet fleet) {
        return Values.textOf(fleet.context.outputs(DATA), SwarmVolume.ID).orElseThrow();
    }

    private List<Difference> differences(Fleet fleet, Entries desired, Entries prior) throws Exception {
        Observed observed = fleet.context.connectReadOnly(type, DATA, Optional.of(prior));
        return new Differ(new SecretDigest("x"))
                .differences(type.schema(), desired, prior, ((Observed.Present) observed).values());
    }

    private List<Step> create(Entries spec) {
        return type.createSteps(new Change.Create(DATA, spec, false), new FakePlanContext());
    }
}
