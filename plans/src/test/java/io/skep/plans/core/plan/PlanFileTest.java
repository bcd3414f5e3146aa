package io.skep.plans.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.apply.CoreFixture;
import io.skep.plans.core.apply.FakeTopologyBuilder;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.failure.UserError;
import io.skep.plans.fake.FakeFleet.FakeObject;
import io.skep.plans.fake.FakeValueResolver;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class PlanFileTest {
    @TempDir
    Path directory;

    CoreFixture fixture;
    Path file;

    @BeforeEach
    void setUp() {
        fixture = new CoreFixture(directory);
        file = directory.resolve("saved.plan");
    }

    private FakeTopologyBuilder desired() {
        return new FakeTopologyBuilder()
                .resource("net.n[\"a\"]", "size", "1")
                .resource("service.s", "color", "red")
                .with("password", fixture.resolver().secret("canary"))
                .with("from", FakeValueResolver.output("net.n[\"a\"]", "id"))
                .dependsOn("net.n[\"a\"]")
                .output("id", FakeValueResolver.output("net.n[\"a\"]", "id"));
    }

    @Test
    void the_journal_refers_to_a_plan_by_the_checksum_in_its_file() throws Exception {
        List<Value> numbers = Stream.of("1e20", "0.5", "1e-7", "1e99")
                .<Value>map(Value.Numeric::spelled)
                .toList();
        PlanFile.write(
                file,
                fixture.plan(desired().output("numbers", new Value.Items(numbers))),
                CoreFixture.TYPES,
                StateEncryption.NONE);
        String checksum = JsonMapper.shared().readTree(file).path("checksum").stringValue();

        fixture.apply(PlanFile.read(file, CoreFixture.TYPES, StateEncryption.NONE));

        assertThat(Files.readAllLines(directory.resolve(".skep/state/journal-1.jsonl"))
                        .getFirst())
                .contains("\"plan\":\"" + checksum + "\"");
    }

    @Test
    void a_saved_plan_round_trips_to_the_same_bytes() throws Exception {
        fixture.apply(new FakeTopologyBuilder().resource("net.old").resource("net.n[\"a\"]", "size", "2"));
        fixture.fleet.deleteExternally("net.old");
        Plan plan = fixture.plan(desired());

        PlanFile.write(file, plan, CoreFixture.TYPES, StateEncryption.NONE);
        Plan reloaded = PlanFile.read(file, CoreFixture.TYPES, StateEncryption.NONE);

        assertThat(PlanFile.toBytes(reloaded, CoreFixture.TYPES)).isEqualTo(Files.readAllBytes(file));
        assertThat(PlanFile.toBytes(fixture.plan(desired()), CoreFixture.TYPES)).isEqualTo(Files.readAllBytes(file));
        assertThat(reloaded.steps()).hasSameSizeAs(plan.steps());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void a_saved_plan_is_applied_without_its_topology() {
        PlanFile.write(file, fixture.plan(desired()), CoreFixture.TYPES, StateEncryption.NONE);

        assertThat(fixture.apply(PlanFile.read(file, CoreFixture.TYPES, StateEncryption.NONE))
                        .isComplete())
                .isTrue();

        assertThat(fixture.fleet.objects())
                .extracting(FakeObject::address)
                .containsExactly("net.n[\"a\"]", "service.s");
        assertThat(fixture.fleet.objects().getLast().values().get("password")).isEqualTo(Values.text("CANARY-4711"));
        assertThat(fixture.plan(desired()).isEmpty()).isTrue();
    }

    @Test
    void a_saved_plan_is_stale_if_a_secret_changed() {
        PlanFile.write(file, fixture.plan(desired()), CoreFixture.TYPES, StateEncryption.NONE);
        fixture.secrets = Map.of("canary", "CANARY-0815");

        assertThatThrownBy(() -> fixture.apply(PlanFile.read(file, CoreFixture.TYPES, StateEncryption.NONE)))
                .isInstanceOf(StalePlanException.class)
                .hasMessageContaining("service.s")
                .hasMessageNotContaining("CANARY");
        assertThat(fixture.fleet.operations()).isEmpty();
    }

    @Test
    void the_first_plan_may_be_applied_where_its_state_was_never_stored() throws Exception {
        PlanFile.write(file, fixture.plan(desired()), CoreFixture.TYPES, StateEncryption.NONE);
        CoreFixture elsewhere = new CoreFixture(Files.createDirectories(directory.resolve("elsewhere")));

        assertThat(elsewhere
                        .apply(PlanFile.read(file, CoreFixture.TYPES, StateEncryption.NONE))
                        .isComplete())
                .isTrue();
        assertThat(elsewhere.plan(desired()).isEmpty()).isTrue();
    }

    @Test
    void rejects_a_plan_truncated_at_any_point() throws Exception {
        byte[] bytes = PlanFile.toBytes(fixture.plan(new FakeTopologyBuilder().resource("net.n")), CoreFixture.TYPES);
        for (int length = 0; length < bytes.length - 1; length += 13) {
            Files.write(file, Arrays.copyOf(bytes, length));
            assertThatThrownBy(() -> PlanFile.read(file, CoreFixture.TYPES, StateEncryption.NONE))
                    .as("cut at byte %d", length)
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("saved.plan")
                    .satisfies(damage -> assertThat(NextStep.of(damage)).containsExactly(NextStep.skep("plan")));
        }
    }

    @Test
    void rejects_an_edited_plan() throws Exception {
        PlanFile.write(file, fixture.plan(desired()), CoreFixture.TYPES, StateEncryption.NONE);
        Files.writeString(file, Files.readString(file).replace("red", "reb"));

        assertThatThrownBy(() -> PlanFile.read(file, CoreFixture.TYPES, StateEncryption.NONE))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("checksum");
    }

    @Test
    void rejects_a_plan_from_a_newer_version() throws Exception {
        PlanFile.write(file, fixture.plan(desired()), CoreFixture.TYPES, StateEncryption.NONE);
        Files.writeString(file, Files.readString(file).replace("\"format_version\" : 10", "\"format_version\" : 11"));

        assertThatThrownBy(() -> PlanFile.read(file, CoreFixture.TYPES, StateEncryption.NONE))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("newer skep (format 11");
    }

    @Test
    void a_missing_plan_file_is_a_user_error() {
        assertThatThrownBy(() -> PlanFile.read(file, CoreFixture.TYPES, StateEncryption.NONE))
                .isInstanceOf(UserError.class);
    }
}
