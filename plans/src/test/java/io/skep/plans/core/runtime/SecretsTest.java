package io.skep.plans.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.apply.CoreFixture;
import io.skep.plans.core.apply.FakeTopologyBuilder;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a canary secret reaches the fleet but appears in no file or output. */
class SecretsTest {
    @TempDir
    Path directory;

    @Test
    void a_secret_is_in_no_file_no_event_and_no_plan() throws Exception {
        CoreFixture fixture = new CoreFixture(directory);
        Value secret = fixture.resolver().secret("canary");
        FakeTopologyBuilder desired = new FakeTopologyBuilder()
                .resource("host.h")
                .resource("service.s")
                .with("password", secret)
                .with("members", new Items(List.of(Values.text("plain"), secret)))
                .with("labels", Entries.of(new TreeMap<>(Map.of("token", secret))))
                .dependsOn("host.h")
                .output("password", secret);
        fixture.fleet.fail("dress service.s", 1);

        fixture.apply(fixture.plan(desired));
        assertNoCanary(fixture, "after a failure");
        fixture.apply(desired);
        assertThat(fixture.fleet.objects().getLast().values().toString()).contains("CANARY-4711");
        assertNoCanary(fixture, "after an apply");
        assertThat(fixture.plan(desired).isEmpty()).isTrue();

        fixture.fleet.changeExternally("service.s", "color", Values.text("odd"));
        fixture.secrets = Map.of("canary", "CANARY-NEW");
        FakeTopologyBuilder rotated = new FakeTopologyBuilder()
                .resource("host.h")
                .resource("service.s")
                .with("password", fixture.resolver().secret("canary"))
                .dependsOn("host.h");
        Plan plan = fixture.plan(rotated);
        assertThat(CoreFixture.differences(plan.changes()))
                .containsExactly("service.s labels[\"token\"]", "service.s members", "service.s password");
        assertNoCanary(plan.toString(), "the plan as text");
        PlanFile.write(directory.resolve("saved.plan"), plan, CoreFixture.TYPES, StateEncryption.NONE);
        assertNoCanary(fixture, "after a plan");
        fixture.apply(PlanFile.read(directory.resolve("saved.plan"), CoreFixture.TYPES, StateEncryption.NONE));
        assertNoCanary(fixture, "after a saved plan");
        fixture.destroy();
        assertNoCanary(fixture, "after destroy");
    }

    @Test
    void redacts_secrets_in_step_output() {
        Redactor redactor = new Redactor();
        redactor.register(Entries.of(Map.of("a", new Items(List.of(Values.text("CANARY-4711"))))));
        redactor.register(Values.text("abc"));

        assertThat(redactor.redact("login failed: CANARY-4711!")).isEqualTo("login failed: (sensitive value)!");
        assertThat(redactor.redact("abc")).isEqualTo("abc");
        assertThat(redactor.redact(Entries.of(Map.of("x", Values.texts(List.of("-p=CANARY-4711"))))))
                .isEqualTo(Entries.of(Map.of("x", Values.texts(List.of("-p=(sensitive value)")))));
    }

    private static void assertNoCanary(CoreFixture fixture, String description) throws IOException {
        assertNoCanary(fixture.events.toString(), description);
        try (var files = Files.walk(fixture.directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertNoCanary(
                        new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1), description + ": " + file);
            }
        }
    }

    private static void assertNoCanary(String text, String description) {
        assertThat(text.contains("CANARY")).as(description).isFalse();
    }

    @Test
    void fully_redacts_a_secret_that_contains_another() {
        Redactor redactor = new Redactor();
        List.of("4711", "CANARY-4711-TAIL", "CANARY-4711").forEach(secret -> redactor.register(Values.text(secret)));

        assertThat(redactor.redact("<CANARY-4711-TAIL>")).isEqualTo("<(sensitive value)>");
    }

    @Test
    void redacts_each_line_of_a_multi_line_secret() {
        Redactor redactor = new Redactor();
        redactor.register(Values.text("CANARY-line-one\r\nCANARY-line-two\nend\n"));

        assertThat(redactor.redact("bad key: CANARY-line-two")).isEqualTo("bad key: (sensitive value)");
        assertThat(redactor.redact("CANARY-line-one, the end")).isEqualTo("(sensitive value), the end");
    }
}
