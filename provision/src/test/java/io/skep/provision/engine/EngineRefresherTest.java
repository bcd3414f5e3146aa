package io.skep.provision.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.FakeEngineHost;
import io.skep.provision.engine.images.PresentImages;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineRefresherTest {

    private static final Address ENGINE = Address.of("engine", "alpha");
    private static final Entries SPEC = Specs.of(Entries.of(Map.of(
            "version", Values.text("20.10"),
            "data_root", Values.text("/opt/docker"),
            "labels", Values.textEntries(Map.of("size", "small")),
            "environment", Values.textEntries(Map.of("TMPDIR", "/big")))));

    @TempDir
    Path directory;

    private final FakeEngineHost engine =
            FakeEngineHost.runningVersion("20.10.24+dfsg1").withStorage("overlay2", "/opt/docker");

    @AfterEach
    void assertHostIsUnchanged() {
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void observes_an_engine_that_matches_its_spec() throws Exception {
        writeEngineFiles();

        assertThat(refresh(SPEC, Entries.NONE)).isInstanceOfSatisfying(Observed.Present.class, observed -> {
            assertThat(observed.values()).isEqualTo(SPEC);
            assertThat(Values.textOf(observed.outputs(), "version")).hasValue("20.10.24+dfsg1");
            assertThat(observed.outputs().entries().keySet())
                    .containsExactlyInAnyOrderElementsOf(new EngineType().outputNames());
        });
    }

    @Test
    void observes_settings_that_are_only_in_the_state() throws Exception {
        writeEngineFiles();
        Entries stored = SPEC.with("log_driver", Values.text("local"));
        engine.host.file(EngineFiles.DAEMON_JSON, "{\"log-driver\":\"local\",\"mtu\":1400}");

        assertThat(observedValues(Entries.of(Map.of("running", Values.bool(true))), stored)
                        .entries())
                .containsEntry("log_driver", Values.text("local"))
                .containsEntry("data_root", Values.text("/opt/docker"))
                .doesNotContainKeys("version", "preload", "options");
    }

    @Test
    void takes_version_and_data_root_from_the_running_engine() throws Exception {
        writeEngineFiles();
        engine.withBinary("28.5.2").withStorage("overlay2", "/var/lib/docker");

        Entries values = observedValues(SPEC.with("version", Values.text("28.5")), SPEC);

        assertThat(values.get("version"))
                .as("the stored constraint, because it matches")
                .isEqualTo(Values.text("20.10"));
        assertThat(observedValues(SPEC.with("version", Values.text("28.5")), SPEC.with("version", Values.text("27")))
                        .get("version"))
                .isEqualTo(Values.text("20.10.24+dfsg1"));
        assertThat(values.get("data_root")).isEqualTo(Values.text("/var/lib/docker"));
    }

    @Test
    void reports_absent_if_the_engine_or_its_host_is_missing() throws Exception {
        engine.withBinary("");
        assertThat(refresh(SPEC, SPEC)).isInstanceOf(Observed.Absent.class);

        FakeHostContext context = new FakeHostContext(directory);
        assertThat(refresh(context, SPEC, SPEC)).isInstanceOf(Observed.Absent.class);
    }

    @Test
    void never_reports_a_failed_refresh_as_absent() throws Exception {
        engine.host.setUnreachable("alpha (10.0.0.5:22) does not answer");
        assertThat(refresh(SPEC, SPEC)).isEqualTo(new Observed.Unreachable("alpha (10.0.0.5:22) does not answer"));

        FakeHostContext context = new FakeHostContext(directory);
        context.setObserved(ENGINE.as("host"), new Observed.Unreachable("no route to alpha"));
        assertThat(refresh(context, SPEC, SPEC)).isEqualTo(new Observed.Unreachable("no route to alpha"));
    }

    @Test
    void reports_not_running_if_the_engine_is_stopped_or_lacks_runc() throws Exception {
        writeEngineFiles();
        engine.withoutRunc();
        assertThat(observedValues(SPEC, SPEC).get("running")).isEqualTo(Values.bool(false));

        engine.stopped();
        Entries values = observedValues(SPEC, SPEC);
        assertThat(values.get("running")).isEqualTo(Values.bool(false));
        assertThat(values.get("labels")).isEqualTo(SPEC.get("labels"));
        assertThat(values.get("version")).isEqualTo(Values.text("20.10"));
    }

    @Test
    void reports_an_invalid_daemon_json_as_unreachable_instead_of_failing() throws Exception {
        engine.host.file(EngineFiles.DAEMON_JSON, "{oops");

        assertThat(refresh(SPEC, SPEC))
                .isInstanceOfSatisfying(
                        Observed.Unreachable.class,
                        observed -> assertThat(observed.reason())
                                .contains("alpha: /etc/docker/daemon.json is not a JSON object"));
    }

    @Test
    void counts_an_archive_as_loaded_if_its_images_exist_or_it_is_in_the_state_and_deleted() throws Exception {
        String id = SmallArchive.write(directory.resolve("a.tar"), "a:1", "a");
        SmallArchive.write(directory.resolve("b.tar"), "b:1", "b");
        engine.host.stub(PresentImages.COMMAND, 0, id + " a:1\n");
        Entries spec = specWithPreload("a.tar", "b.tar", "cleaned.tar", "never.tar");

        assertThat(observedValues(spec, specWithPreload("cleaned.tar")).get("preload"))
                .isEqualTo(Values.texts(List.of("a.tar", "cleaned.tar")));
    }

    private void writeEngineFiles() {
        engine.host
                .file(
                        EngineFiles.DAEMON_JSON,
                        "{\"data-root\":\"/opt/docker\",\"labels\":[\"size=small\",\"z=9\"],\"mtu\":1400}")
                .file(EngineFiles.DROP_IN, "[Service]\nEnvironment=\"TMPDIR=/big\"\n");
    }

    private static Entries specWithPreload(String... archives) {
        return Entries.of(Map.of("preload", Values.texts(List.of(archives)), "running", Values.bool(true)));
    }

    private Entries observedValues(Entries desired, Entries stored) throws InterruptedException {
        return ((Observed.Present) refresh(desired, stored)).values();
    }

    @Test
    void a_new_archive_is_not_drift_while_the_host_has_the_stored_one() throws Exception {
        engine.host.stub("a".repeat(16) + " ]", 0, "").stub("b".repeat(16) + " ]", 1, "");
        engine.host.stub("c".repeat(16) + " ]", 1, "").stub("test -L", 0, "");

        assertThat(observedArchive(archive("b"), archive("a")))
                .isEqualTo(archive("a").get("archive"));
        assertThat(observedArchive(archive("b"), archive("c")).get("sha256")).isEqualTo(Values.text("another"));
    }

    @Test
    void a_difference_that_a_refresh_has_stored_stays_a_difference() throws Exception {
        engine.host.stub("b".repeat(16) + " ]", 1, "").stub("another ]", 1, "").stub("test -L", 0, "");
        Entries observed = Values.entriesOf(archive("b"), "archive").with("sha256", Values.text("another"));

        assertThat(observedArchive(archive("b"), archive("b").with("archive", observed)))
                .isEqualTo(observed);
    }

    private Entries observedArchive(Entries desired, Entries stored) throws InterruptedException {
        return Values.entriesOf(((Observed.Present) refresh(desired, stored)).values(), "archive");
    }

    private static Entries archive(String digit) {
        return Entries.of(Map.of(
                "source", Values.text("archive"),
                "archive", Values.textEntries(Map.of("file", digit + ".tgz", "sha256", digit.repeat(64)))));
    }

    private Observed refresh(Entries desired, Entries stored) throws InterruptedException {
        return refresh(new FakeHostContext(directory).withHost("alpha", engine.host), desired, stored);
    }

    private static Observed refresh(FakeHostContext context, Entries desired, Entries stored)
            throws InterruptedException {
        Value none = Entries.NONE;
        Optional<Entries> before = stored.equals(none) ? Optional.empty() : Optional.of(stored);
        return new EngineType().read(context, new RefreshTarget(ENGINE, Optional.of(desired), before, Entries.NONE));
    }
}
